package org.eeoutbox.tests.wildfly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** An application whose relay refuses to start stays on the server if its file was put into deployments. */
@ArquillianTest
@RunAsClient
class WildFlyRefusalIT {

    private static final Duration PATIENCE = Duration.ofSeconds(90);

    /** The relay's first timer elapses after a second. */
    private static final Duration SOME_TIMERS = Duration.ofSeconds(3);

    private final Path deployments =
            Path.of(System.getProperty("outbox.tests.server")).resolve("standalone/deployments");

    /** For a server that runs. */
    @Deployment(testable = false)
    static WebArchive other() {
        return new TestWar("other.war").build();
    }

    @Test
    void aRefusedRelayLeavesNoTimerBehind() throws IOException {
        Path war = deployments.resolve("refused.war");
        Path failed = deployments.resolve("refused.war.failed");
        new TestWar(war.getFileName().toString())
                .outbox()
                .unit(Server.current().dataSource())
                .config("outbox.table.prefix", "nowhere ")
                .config("outbox.channels", "refused")
                .config("mp.messaging.outgoing.refused.connector", "smallrye-kafka")
                .config("mp.messaging.outgoing.refused.acks", "all")
                .config(
                        "mp.messaging.outgoing.refused.value.serializer",
                        "org.apache.kafka.common.serialization.ByteArraySerializer")
                .build()
                .as(ZipExporter.class)
                .exportTo(war.toFile(), true);
        try {
            await().atMost(PATIENCE).until(() -> Files.exists(failed));
            assertThat(logged("The database lacks the outbox tables, such as \"nowhere event\""))
                    .isNotEmpty();
            await().atMost(PATIENCE)
                    .during(SOME_TIMERS)
                    .until(() -> logged("RelayTimer").stream().noneMatch(line -> line.contains("WFLYEJB0020")));
        } finally {
            Files.delete(war);
            await().atMost(PATIENCE).until(() -> Files.notExists(failed));
        }
    }

    private static List<String> logged(String text) throws IOException {
        try (Stream<String> lines = Files.lines(Server.current().log(), StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.contains(text)).toList();
        }
    }
}
