package org.eeoutbox.faults;

import com.mysql.cj.jdbc.MysqlDataSource;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MariaDb;
import org.eeoutbox.lab.MySql;
import org.jspecify.annotations.NullMarked;
import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** The database users of docs/operations/tables.md: an owner who is no superuser, and users who have only roles. Thread-safe. */
@NullMarked
record Accounts(DatabaseServer server) {

    static final String OWNER = "dba";

    /** Has outbox_application and outbox_relay, and may use the business tables. */
    static final String NODE = "ledger";

    /** Has outbox_operator and outbox_eraser. */
    static final String OPERATOR = "on_call";

    static final String PASSWORD = "faults";

    /** An unpooled data source with a read timeout. */
    DataSource of(String user) throws SQLException {
        String timeout = server.jdbcUrl() + "?socketTimeout=" + (isPostgreSql() ? "30" : "30000");
        String url = timeout + "&user=" + user + "&password=" + PASSWORD;
        return switch (server.product()) {
            case POSTGRESQL -> {
                PGSimpleDataSource source = new PGSimpleDataSource();
                source.setUrl(url);
                yield source;
            }
            case MARIADB -> new MariaDbDataSource(url);
            case MYSQL -> {
                MysqlDataSource source = new MysqlDataSource();
                source.setUrl(url + "&" + MySql.NO_CLIENT_CERTIFICATE);
                yield source;
            }
        };
    }

    void createOwner() throws SQLException {
        if (server instanceof MariaDb mariaDb) {
            mariaDb.checkPrivileges();
        }
        try (Connection connection = server.dataSource().getConnection()) {
            Sql admin = Sql.verbatim(connection);
            createUser(admin, OWNER);
            if (isPostgreSql()) {
                admin.execute("ALTER ROLE " + OWNER + " CREATEROLE");
                admin.execute("ALTER SCHEMA public OWNER TO " + OWNER);
            } else {
                admin.execute("GRANT ALL ON " + connection.getCatalog() + ".* TO " + account(OWNER));
            }
        }
    }

    /** Call it when all tables exist. */
    void createUsers() throws SQLException {
        try (Connection connection = (isPostgreSql() ? of(OWNER) : server.dataSource()).getConnection()) {
            Sql sql = Sql.verbatim(connection);
            String roles = new Scripts(Dialect.of(connection), TableNames.DEFAULT)
                    .source("roles")
                    .orElseThrow();
            if (isPostgreSql()) {
                sql.execute(roles);
                sql.execute("GRANT outbox_relay TO " + OWNER + "; GRANT CREATE ON SCHEMA public TO outbox_relay;"
                        + " ALTER TABLE outbox_published OWNER TO outbox_relay");
            } else {
                for (String statement : roles.replaceAll("(?m)^--.*", "").split(";\n", 0)) {
                    sql.execute(statement);
                }
            }
            createUser(sql, NODE, "outbox_application", "outbox_relay");
            createUser(sql, OPERATOR, "outbox_operator", "outbox_eraser");
            for (String relation : businessRelations(connection)) {
                sql.execute("GRANT ALL ON " + relation + " TO " + account(NODE));
            }
        }
    }

    /** A session of MariaDB has one active role, so a role of the user's own combines the given ones. */
    private void createUser(Sql sql, String user, String... roles) throws SQLException {
        String combined = user + "_role";
        sql.execute("CREATE USER " + account(user) + (isPostgreSql() ? " PASSWORD '" : " IDENTIFIED BY '") + PASSWORD
                + "'");
        sql.execute("CREATE ROLE " + combined);
        for (String role : roles) {
            sql.execute("GRANT " + role + " TO " + combined);
        }
        sql.execute("GRANT " + combined + " TO " + account(user));
        if (!isPostgreSql()) {
            String preposition = server.product() == DatabaseProduct.MYSQL ? " TO " : " FOR ";
            sql.execute("SET DEFAULT ROLE " + combined + preposition + account(user));
        }
    }

    private static List<String> businessRelations(Connection connection) throws SQLException {
        List<String> names = new ArrayList<>();
        String[] kinds = {"TABLE", "SEQUENCE"};
        try (ResultSet row = connection.getMetaData().getTables(connection.getCatalog(), null, "%", kinds)) {
            while (row.next()) {
                names.add(row.getString("TABLE_NAME"));
            }
        }
        names.removeIf(name -> name.startsWith("outbox_"));
        return names;
    }

    private String account(String user) {
        return isPostgreSql() ? user : user + "@'127.0.0.1'";
    }

    private boolean isPostgreSql() {
        return server.product() == DatabaseProduct.POSTGRESQL;
    }
}
