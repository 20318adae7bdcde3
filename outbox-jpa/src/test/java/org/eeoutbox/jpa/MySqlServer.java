package org.eeoutbox.jpa;

import com.mysql.cj.jdbc.MysqlDataSource;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.eeoutbox.lab.MySql;

/** One test class's database on the server from {@code bin/install-mysql}. */
public final class MySqlServer extends InnoDbServer {

    /** No test crashes this server, and most create all tables, each of which would wait for the disk several times. */
    private static final MySql SERVER = MySql.start(
            "--sync-binlog=0",
            "--innodb-flush-log-at-trx-commit=0",
            "--innodb-flush-method=nosync",
            "--skip-innodb-doublewrite",
            "--skip-innodb-log-writer-threads",
            "--innodb-lock-wait-timeout=20");

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(SERVER::close));
    }

    private MySqlServer() {}

    public static MySqlServer start() {
        MySqlServer database = new MySqlServer();
        database.create();
        return database;
    }

    @Override
    DataSource connect(String database, String user, Duration readTimeout) {
        MysqlDataSource source = (MysqlDataSource) SERVER.dataSource(database);
        if (!user.equals(SERVER.user())) {
            source.setUser(user);
            source.setPassword("");
        }
        try {
            source.setSocketTimeout((int) readTimeout.toMillis());
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        return source;
    }

    @Override
    String setDefaultRole(String role, String account) {
        return "SET DEFAULT ROLE " + role + " TO " + account;
    }
}
