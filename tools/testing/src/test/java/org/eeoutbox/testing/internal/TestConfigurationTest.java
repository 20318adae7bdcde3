package org.eeoutbox.testing.internal;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TestConfigurationTest {
    private static final String FILE = "microprofile-config-test.properties";

    @TempDir
    Path resources;

    @ParameterizedTest
    @ValueSource(strings = {"", "\uFEFF"})
    void readsTheFirstKeyOfTheProfilesFile(String mark) throws IOException {
        assertThat(read(mark + "shop.name=größe", UTF_8).getOptionalValue("shop.name", String.class))
                .contains("größe");
    }

    @Test
    void refusesTheProfilesFileInUtf16() {
        assertThatThrownBy(() -> read("shop.name=x", UTF_16))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContainingAll(FILE, "UTF-16");
    }

    private Config read(String text, Charset charset) throws IOException {
        Files.writeString(Files.createDirectories(resources.resolve("META-INF")).resolve(FILE), text, charset);
        Thread thread = Thread.currentThread();
        ClassLoader original = thread.getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {resources.toUri().toURL()}, original)) {
            thread.setContextClassLoader(loader);
            return new TestConfiguration(Map.of()).declared();
        } finally {
            thread.setContextClassLoader(original);
        }
    }
}
