package org.eeoutbox.testing.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.eeoutbox.Outbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which unknown {@code outbox.} keys fail the start. */
@Tag("smoke")
class MisspeltKeysTest {

    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();
    private final Container container = new Container();

    @TempDir
    Path classes;

    @AfterEach
    void close() {
        container.close();
        Thread.currentThread().setContextClassLoader(loader);
    }

    @ParameterizedTest
    @CsvSource({
        "outbox.inbox.retension, outbox.inbox.retention",
        "outbx.shards, outbox.shards",
        "outbox.consumer.timout, outbox.consumer.timeout",
        "outbox.consumer.shop.orders.batchSize, outbox.consumer.shop.orders.batch-size",
        "outbox.consumers.orders.timeout, outbox.consumer.orders.timeout"
    })
    void aMisspellingInTheApplicationsFileFails(String written, String meant) {
        assertThatThrownBy(() -> start(written + "=4", Map.of()))
                .hasStackTraceContaining("'" + written + "' is unknown")
                .hasStackTraceContaining("Write '" + meant + "'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "outbox.db.url=jdbc:h2:mem:",
                "outbox.shard=4\noutbox.shards=${outbox.shard}",
                "%prod.outbox.shard=4",
                "outbox.shard="
            })
    void theApplicationsOwnKeysAndInactiveOnesAreHarmless(String file) throws Exception {
        start(file, Map.of());

        assertThat(container.beans().select(Outbox.class).isResolvable()).isTrue();
    }

    @Test
    void aMisspellingElsewhereMayBeAnotherApplications() throws Exception {
        start("", Map.of("outbox.shard", "4"));

        assertThat(container.beans().select(Outbox.class).isResolvable()).isTrue();
    }

    private void start(String ownFile, Map<String, String> shared) throws Exception {
        Path folder = Files.createDirectories(classes.resolve("META-INF"));
        Files.writeString(folder.resolve("microprofile-config.properties"), ownFile + "\noutbox.relay=off");
        Thread.currentThread()
                .setContextClassLoader(
                        new URLClassLoader(new URL[] {classes.toUri().toURL()}, loader));
        container.start(Deployment.of(MisspeltKeysTest.class).change(List.of(), List.of()), shared);
    }
}
