package org.eeoutbox.internal.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings as they are pasted from a web page. In the samples, {@code ~} is the invisible character and {@code |} ends a line. */
@NullMarked
class PastedSettingsTest {
    private static final char NO_BREAK = '\u00A0';

    @TempDir
    Path root;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "~~outbox.shards=3",
                "a=b|~ ~ outbox.shards=3|~",
                "outbox.shards~=~3",
                "outbox.shards ~: 3",
                "outbox.shards=~3~",
                "# C:\\|~outbox.shards=3",
                "~outbox.shards=\\|~~3",
                "~mp.config.profile=dev|outbox.shards=2|~%dev.outbox.shards=3",
                "mp.config.profile=dev|~outbox.shards=2|%dev.outbox.shards=3|~%prod.outbox.shards=1"
            })
    void readsTheKeyWithoutAWarning(String lines) throws IOException {
        for (char blank : new char[] {NO_BREAK, 0x202F, 0x2003, 0x3000, 0x200B, 0x200E, 0x2060, 0xFEFF}) {
            assertThreeShards(file(lines.replace('~', blank), UTF_8));
        }
        assertThreeShards(file(lines, ISO_8859_1));
    }

    private static void assertThreeShards(Config config) {
        assertThat(new ConfigReader(config).get(Setting.SHARDS).number()).isEqualTo(3);
        assertThat(warnings(config)).isEmpty();
    }

    @Test
    void aChannelsKeyIsListedOnlyAsItWasMeant() throws IOException {
        String key = "mp.messaging.outgoing.orders.connector";
        Config config = file("~" + key + "~=~outbox-kafka~", UTF_8);

        assertThat(new ConfigReader(config).text(key)).contains("outbox-kafka");
        assertThat(new ConfigKeys(config).names())
                .filteredOn(name -> name.contains(key))
                .containsExactly(key);
    }

    @Test
    void aQuantityMayHaveANoBreakSpaceBeforeItsUnit() throws IOException {
        assertThat(new ConfigReader(file("outbox.retention=2~weeks", UTF_8))
                        .get(Setting.RETENTION)
                        .duration())
                .isEqualTo(Duration.ofDays(14));
    }

    @Test
    void whatTheServerAlreadyReadsStaysAsItIs() throws IOException {
        String group = "mp.messaging.incoming.orders.group.id";
        ConfigReader reader = new ConfigReader(file(
                "a=b|~shop.name=x|outbox.shards=4|~outbox.shards=2|note=a\\|~outbox.retention=3d|" + group
                        + "=billing~",
                UTF_8));

        assertThat(reader.text("shop.name")).isEmpty();
        assertThat(reader.text("outbox.retention")).isEmpty();
        assertThat(reader.text("outbox.shards")).contains("4");
        assertThat(reader.text(group)).contains("billing" + NO_BREAK);
    }

    @Test
    void aConnectorsValueWithAnInvisibleCharacterIsReportedButNotShown() throws IOException {
        assertThat(warnings(file("mp.messaging.outgoing.orders.password=secret~", UTF_8)))
                .singleElement()
                .asString()
                .contains("'mp.messaging.outgoing.orders.password'", "U+00A0")
                .doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"~outbox.shards", "outbox.shards~", "~mp.messaging.outgoing.orders.topic"})
    void aKeyOfAnotherSourceIsReported(String key) {
        Config config = new SmallRyeConfigBuilder()
                .withSources(new PropertiesConfigSource(Map.of(key.replace('~', NO_BREAK), "3"), "test", 100))
                .build();

        assertThat(KnownKeys.strangers(config)).singleElement().asString().contains(key.replace("~", ""), "U+00A0");
    }

    /** The build has system properties of its own under {@code outbox.tests}. */
    private static List<String> warnings(Config config) {
        return KnownKeys.strangers(config).stream()
                .filter(text -> !text.contains("outbox.tests."))
                .toList();
    }

    private Config file(String lines, Charset charset) throws IOException {
        Path file = Files.createDirectories(root.resolve("META-INF")).resolve("microprofile-config.properties");
        Files.writeString(file, lines.replace('~', NO_BREAK).replace("|", "\r\n"), charset);
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {root.toUri().toURL()}, getClass().getClassLoader())) {
            return new SmallRyeConfigBuilder()
                    .forClassLoader(loader)
                    .addDefaultSources()
                    .addDiscoveredSources()
                    .addDefaultInterceptors()
                    .build();
        }
    }
}
