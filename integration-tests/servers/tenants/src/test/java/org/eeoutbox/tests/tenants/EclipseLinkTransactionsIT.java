package org.eeoutbox.tests.tenants;

import static org.eeoutbox.tests.tenants.Setup.Option.TIMERS;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The tenant of a transaction on Payara. */
class EclipseLinkTransactionsIT {
    private static Server server;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        server = Server.payara(directory);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Nested
    class ColumnTimers extends Deployed implements OneStoreTimerContract {
        ColumnTimers() {
            super(server, Style.ECLIPSELINK_COLUMN, TIMERS);
        }
    }

    @Nested
    class RowSecurity extends Deployed implements RowSecurityContract {
        RowSecurity() {
            super(server, Style.ROW_SECURITY);
        }
    }
}
