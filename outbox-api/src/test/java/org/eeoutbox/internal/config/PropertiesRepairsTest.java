package org.eeoutbox.internal.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.eeoutbox.OutboxConfigurationException;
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
        write("", lines, StandardCharsets.UTF_8);

        assertThat(source()).isEqualTo("/größe");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "ISO-8859-1"})
    void repairsAKeyOfAnUnmarkedFileAndKeepsItsLetters(String charset) throws IOException {
        Files.writeString(file(""), "\u00A0outbox.source=/größe", Charset.forName(charset));

        assertThat(source()).isEqualTo("/größe");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32LE"})
    void refusesWideCharactersWithOrWithoutAMark(String charset) throws IOException {
        for (String mark : List.of("\uFEFF", "")) {
            Files.writeString(file(""), mark + "outbox.source=/shop", Charset.forName(charset));

            assertRefused(this::source, "microprofile-config.properties");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\r", "\r\n", "\n"})
    void readsTheKeyAfterACommentWithAnyLineEnd(String end) throws IOException {
        Files.writeString(file(""), String.join(end, "a=b", "# comment", "outbox.source=/größe", ""));

        assertThat(source()).isEqualTo("/größe");
    }

    /** As Windows PowerShell's {@code >>} does. */
    @Test
    void refusesALineThatWasAppendedInUtf16() throws IOException {
        Files.writeString(file(""), "outbox.source=/shop\r\n");
        Files.writeString(file(""), "outbox.shards=3\r\n", StandardCharsets.UTF_16LE, StandardOpenOption.APPEND);

        assertRefused(this::source, "microprofile-config.properties");
    }

    @Test
    void refusesUtf16InTheActiveProfilesFile() throws IOException {
        write("", "mp.config.profile=dev|outbox.source=/plain", StandardCharsets.UTF_8);
        write("-dev", "outbox.source=/dev", StandardCharsets.UTF_16LE);

        assertRefused(this::source, "microprofile-config-dev.properties");
    }

    /** A source of the server may select the profile. */
    @Test
    void theCheckOfTheKeysRefusesUtf16InAnyProfile() throws IOException {
        write("", "outbox.source=/plain", StandardCharsets.UTF_8);
        write("-prod", "outbox.source=/prod", StandardCharsets.UTF_16LE);

        try (URLClassLoader loader = loader()) {
            assertRefused(() -> ApplicationFiles.settings(loader), "microprofile-config-prod.properties");
        }
    }

    @Test
    void readsTheActiveProfilesFile() throws IOException {
        write("", "mp.config.profile=dev|outbox.source=/plain", StandardCharsets.UTF_8);
        write("-dev", "outbox.source=/dev", StandardCharsets.UTF_8);
        write("-prod", "outbox.source=/prod", StandardCharsets.UTF_8);

        assertThat(source()).isEqualTo("/dev");
    }

    private static void assertRefused(ThrowingCallable start, String file) {
        assertThatThrownBy(start)
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContainingAll(file, "UTF-16", "Save it as UTF-8");
    }

    private void write(String suffix, String lines, Charset charset) throws IOException {
        Files.writeString(file(suffix), "\uFEFF" + lines.replace("|", "\r\n"), charset);
    }

    private Path file(String suffix) throws IOException {
        return Files.createDirectories(root.resolve("META-INF"))
                .resolve("microprofile-config" + suffix + ".properties");
    }

    private URLClassLoader loader() throws IOException {
        return new URLClassLoader(new URL[] {root.toUri().toURL()}, getClass().getClassLoader());
    }

    private String source() throws IOException {
        try (URLClassLoader loader = loader()) {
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
