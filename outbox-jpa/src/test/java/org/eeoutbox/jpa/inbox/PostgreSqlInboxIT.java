package org.eeoutbox.jpa.inbox;

import javax.sql.DataSource;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

class PostgreSqlInboxIT extends InboxContract {

    private static PostgreSqlServer postgres;

    @BeforeAll
    static void start() {
        postgres = PostgreSqlServer.startPooled();
    }

    @AfterAll
    static void stop() {
        postgres.close();
    }

    @Override
    DataSource dataSource() {
        return postgres.owner();
    }
}
