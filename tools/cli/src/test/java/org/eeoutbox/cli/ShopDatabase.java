package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.UUID;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.eeoutbox.lab.OlderRoles;
import org.eeoutbox.lab.Postgres;
import org.postgresql.ds.PGSimpleDataSource;

/** PostgreSQL as in production: durable, with passwords, and with only the documented roles for application and operator. */
final class ShopDatabase implements AutoCloseable {

    static final String OWNER = "postgres";
    static final String APPLICATION = "shop";
    static final String OPERATOR = "oncall";
    private static final String PASSWORD = "old-password";

    private final Postgres postgres = Postgres.builder()
            .fsync(true)
            .config("synchronous_commit", "on")
            .config("wal_level", "logical")
            .start();

    ShopDatabase() throws IOException, SQLException {
        administer("CREATE USER shop; CREATE USER oncall");
        administer("ALTER SYSTEM SET max_slot_wal_keep_size = '1MB'");
        Files.writeString(
                Path.of(administer("SHOW hba_file").get(0)),
                "host all shop all scram-sha-256\nhost all all all trust\n");
        administer("SELECT pg_reload_conf()");
    }

    /** Replaces the database with an empty outbox, created by the SQL that these outboxctl arguments print. */
    void install(String... schemaPrint) throws SQLException {
        recreateFrom("template1");
        sql(asOwner(schemaPrint));
        int version =
                Integer.parseInt(sql("SELECT max(version) FROM outbox_schema").getFirst());
        sql(OlderRoles.forVersion(asOwner("schema", "print", "--roles"), version));
        sql("GRANT outbox_application, outbox_relay TO shop; GRANT outbox_operator, outbox_eraser TO oncall");
        sql("ALTER ROLE shop PASSWORD '" + PASSWORD + "' VALID UNTIL 'infinity'");
    }

    /** Inserts the row itself, since the capture refuses older tables. */
    UUID storeAnEvent() throws SQLException {
        UUID id = UUID.randomUUID();
        sql("INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                + " content_type, payload, occurred_at) VALUES ('orders', 0, '" + id + "', 'order', '1',"
                + " 'order.placed', 1, 'application/json', '{}', now())");
        return id;
    }

    void backUp() throws SQLException {
        administer("CREATE DATABASE backup TEMPLATE shop");
    }

    void restore() throws SQLException {
        recreateFrom("backup");
    }

    private void recreateFrom(String template) throws SQLException {
        administer("DROP DATABASE IF EXISTS shop WITH (FORCE)");
        administer("CREATE DATABASE shop TEMPLATE " + template);
    }

    PGSimpleDataSource source(String user) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setPortNumbers(new int[] {postgres.port()});
        source.setDatabaseName("shop");
        source.setUser(user);
        source.setPassword(PASSWORD);
        return source;
    }

    Answer outboxctl(String user, String... arguments) {
        return InProcess.run(
                Map.of("OUTBOX_URL", "postgres://" + user + "@localhost:" + postgres.port() + "/shop"), arguments);
    }

    String asOwner(String... arguments) {
        Answer answer = outboxctl(OWNER, arguments);
        assertThat(answer.exitCode()).as("%s", answer).isZero();
        return answer.out();
    }

    /** Runs SQL as the owner, and returns each row's values separated by spaces. */
    List<String> sql(String sql) throws SQLException {
        return sql(OWNER, sql);
    }

    List<String> sql(String user, String sql) throws SQLException {
        return rows(source(user).getConnection(), sql);
    }

    private List<String> administer(String sql) throws SQLException {
        return rows(postgres.dataSource().getConnection(), sql);
    }

    private static List<String> rows(Connection connection, String sql) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (connection;
                Statement statement = connection.createStatement()) {
            if (statement.execute(sql)) {
                ResultSet result = statement.getResultSet();
                while (result.next()) {
                    StringJoiner row = new StringJoiner(" ");
                    for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                        row.add(result.getString(column));
                    }
                    rows.add(row.toString());
                }
            }
        }
        return rows;
    }

    @Override
    public void close() {
        postgres.close();
    }
}
