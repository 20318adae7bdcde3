package org.eeoutbox.tests.tenants;

import static org.eeoutbox.tests.tenants.Setup.Option.KAFKA;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** EclipseLink's {@code @Multitenant}, with the unit's and the outbox's default settings. */
class PayaraIT {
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
    class ColumnLocal extends Deployed implements ColumnContract {
        ColumnLocal() {
            super(server, Style.ECLIPSELINK_COLUMN);
        }
    }

    @Nested
    class ColumnKafka extends Deployed implements ColumnContract, DerivingContract {
        ColumnKafka() {
            super(server, Style.ECLIPSELINK_COLUMN, KAFKA);
        }
    }
}
