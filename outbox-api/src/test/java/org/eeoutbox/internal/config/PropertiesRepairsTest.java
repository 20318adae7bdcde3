package org.eeoutbox.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PropertiesRepairsTest {

    @TempDir
    Path root;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "outbox.source=/größe",
                "# comment|outbox.source=/größe",
                "|outbox.source=/größe",
                "outbox.source=/grö\\|  ße",
                "outbox.source=/earlier|outbox.source=/größe",
                "config_ordinal=150|outbox.source=/größe",
                "mp.config.profile=dev|%dev.outbox.source=/größe",
                "outbox.source=/plain|%dev.outbox.source=/größe|mp.config.profile=dev",
                "%dev.outbox.source=/größe|outbox.source=/plain|mp.config.profile=dev"
            })
    void readsAFileAsIfItHadNoMark(String lines) throws IOException {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            write("", lines, charset);

            assertThat(source()).as(charset.name()).isEqualTo("/größe");
        }
    }

    @Test
    void readsTheActiveProfilesFile() throws IOException {
        write("", "mp.config.profile=dev|outbox.source=/plain", StandardCharsets.UTF_8);
        write("-dev", "outbox.source=/dev", StandardCharsets.UTF_8);
        write("-prod", "outbox.source=/prod", StandardCharsets.UTF_8);

        assertThat(source()).isEqualTo("/dev");
    }

    private void write(String suffix, String lines, Charset charset) throws IOException {
        Path file = Files.createDirectories(root.resolve("META-INF"))
                .resolve("microprofile-config" + suffix + ".properties");
        Files.writeString(file, "\uFEFF" + lines.replace("|", "\r\n"), charset);
    }

    private String source() throws IOException {
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {root.toUri().toURL()}, getClass().getClassLoader())) {
            return new SmallRyeConfigBuilder()
                    .forClassLoader(loader)
                    .addDefaultSources()
                    .addDiscoveredSources()
                    .addDefaultInterceptors()
                    .build()
                    .getValue("outbox.source", String.class);
        }
    }
}
