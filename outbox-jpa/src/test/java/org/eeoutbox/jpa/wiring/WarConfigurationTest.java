package org.eeoutbox.jpa.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WarConfigurationTest {

    @TempDir
    Path war;

    @ParameterizedTest
    @ValueSource(strings = {"outbox.source=/shop", "mp.messaging.outgoing.orders.connector=outbox-jms"})
    void aSettingThatTheHostLacksIsNamed(String line) throws IOException {
        assertThat(problem(line).orElseThrow()).contains("'" + line.substring(0, line.indexOf('=')) + "' in ");
    }

    @Test
    void aWarMayConfigureItsOwnChannels() throws IOException {
        assertThat(problem("mp.messaging.outgoing.prices.connector=smallrye-kafka"))
                .isEmpty();
    }

    @Test
    void aKeyThatServersDecodeDifferentlyIsAccepted() throws IOException {
        assertThat(problem("outbox.channel.auftr\u00e4ge.max-rate=5")).isEmpty();
    }

    private Optional<String> problem(String line) throws IOException {
        Files.writeString(
                Files.createDirectories(war.resolve("META-INF")).resolve("microprofile-config.properties"), line);
        try (URLClassLoader module = new URLClassLoader(new URL[] {war.toUri().toURL()}, null)) {
            return WarConfiguration.problem(module, getClass().getClassLoader());
        }
    }
}
