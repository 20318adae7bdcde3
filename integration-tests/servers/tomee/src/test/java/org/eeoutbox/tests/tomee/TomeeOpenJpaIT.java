package org.eeoutbox.tests.tomee;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A unit that names no provider gets OpenJPA on TomEE. */
class TomeeOpenJpaIT {

    @Test
    void theDeploymentFailsWithTheProviderToName(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        try (Postgres database = Postgres.start()) {
            War war = EmbeddedTomee.quickstart(directory, database, "<jta-data-source>jdbc/shop</jta-data-source>");
            try (EmbeddedTomee server = EmbeddedTomee.start(war, database)) {
                server.awaitLog("Undeploying app");

                assertThat(server.logText())
                        .contains("The persistence unit 'shop' runs on OpenJPA")
                        .contains("<provider>org.eclipse.persistence.jpa.PersistenceProvider</provider>")
                        .doesNotContain("Deployed Application");
            }
        }
    }
}
