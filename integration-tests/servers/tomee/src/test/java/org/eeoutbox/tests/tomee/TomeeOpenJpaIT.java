package org.eeoutbox.tests.tomee;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A unit that names no provider gets OpenJPA on TomEE. */
class TomeeOpenJpaIT {

    private static final String WITHOUT_MAPPING_FILE = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="shop">
                <jta-data-source>jdbc/shop</jta-data-source>
              </persistence-unit>
            </persistence>
            """;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theDeploymentFailsWithTheProviderToName(
            boolean mappingFile, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        try (Postgres database = Postgres.start()) {
            War war = EmbeddedTomee.quickstart(directory, database, "<jta-data-source>jdbc/shop</jta-data-source>");
            if (!mappingFile) {
                war.withResource("META-INF/persistence.xml", WITHOUT_MAPPING_FILE);
            }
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
