package org.eeoutbox.tests.liberty;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.eeoutbox.tests.Lab;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.shop.LogContract;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Deploys without Arquillian's adapter, which cannot give an application the classes of a resource adapter. */
class LibertyLogIT extends LogContract {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @BeforeAll
    static void deploy() throws IOException {
        Path whole = Lab.temporaryFiles().resolve("log.war");
        war().as(ZipExporter.class).exportTo(whole.toFile(), true);
        Files.createDirectories(LibertyServer.LOG_WAR.getParent());
        Files.move(whole, LibertyServer.LOG_WAR);
    }

    /** Until it has stopped, it would take the events of the next test. */
    @AfterAll
    static void undeploy() throws IOException {
        Files.delete(LibertyServer.LOG_WAR);
        await().atMost(PATIENCE)
                .until(() -> Files.readString(Server.current().log(), StandardCharsets.ISO_8859_1)
                        .contains("CWWKZ0009I: The application log has stopped"));
    }
}
