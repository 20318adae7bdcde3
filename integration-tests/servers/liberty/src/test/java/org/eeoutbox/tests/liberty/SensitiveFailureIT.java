package org.eeoutbox.tests.liberty;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Liberty writes each exception that passes {@code @Transactional} to messages.log and to a file in ffdc. */
@ArquillianTest
@Tag("smoke")
class SensitiveFailureIT {

    @Deployment(testable = false)
    static WebArchive war() {
        return new TestWar()
                .outbox()
                .classes(Payouts.class)
                .unit(Server.current().dataSource())
                .config("outbox.schema", "create")
                .config(AesGcmProtector.KEYS_KEY, "k1:AAECAwQFBgcICQoLDA0ODw==")
                .build();
    }

    @Test
    void theFailedCallIsRolledBackAndNoLogHasTheValue() throws IOException {
        Path log = Server.current().log();

        // Without the rollback, the inbox would take the retry for a duplicate.
        await().atMost(Duration.ofMinutes(2))
                .until(() -> Files.readString(log, ISO_8859_1).contains(Payouts.DONE));

        try (Stream<Path> files = Files.walk(log.getParent())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readAllLines(file, ISO_8859_1))
                        .filteredOn(line -> line.contains(Payouts.IBAN))
                        .as(file.toString())
                        .isEmpty();
            }
        }
    }
}
