package org.eeoutbox.tests.kit;

import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MariaDb;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.testing.junit.TestDatabase;

/** Gives the kit one of the lab's servers. */
abstract class LabDatabase implements TestDatabase, AutoCloseable {
    private final DatabaseServer server;

    LabDatabase(DatabaseServer server) {
        this.server = server;
    }

    @Override
    public String jdbcUrl() {
        return server.jdbcUrl();
    }

    @Override
    public String user() {
        return server.user();
    }

    @Override
    public String password() {
        return server.password();
    }

    @Override
    public void close() {
        server.close();
    }

    static final class OnPostgres extends LabDatabase {
        OnPostgres() {
            super(Postgres.startNonDurable());
        }
    }

    static final class OnMySql extends LabDatabase {
        OnMySql() {
            super(MySql.start("--skip-log-bin"));
        }
    }

    static final class OnMariaDb extends LabDatabase {
        OnMariaDb() {
            super(MariaDb.start());
        }
    }
}
