package org.eeoutbox.jpa.production;

import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

@Tag("guards-only")
class PostgreSqlReadTimeoutIT extends ReadTimeoutContract {

    @AutoClose
    private static final DatabaseServer SERVER = Postgres.start();

    @Override
    DatabaseServer server() {
        return SERVER;
    }
}
