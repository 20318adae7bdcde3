package org.eeoutbox.tests.payara;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipFile;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.eeoutbox.Outboxed;
import org.eeoutbox.lab.PayaraMicroJar;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs Payara's implementation of MicroProfile Config in a JVM of its own, which has the variables. */
@NullMarked
class TurkishLocaleTest {
    private static final List<String> PAYARA_JARS = List.of(
            "microprofile-config-service",
            "config-api",
            "common-util",
            "glassfish-api",
            "hk2-api",
            "hk2-config",
            "jboss-logging");

    @Test
    void theOutboxsVariablesApplyAndTheApplicationsKeepTheirValues(@TempDir Path directory) throws Exception {
        Path output = directory.resolve("output.txt");
        ProcessBuilder java = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath(directory),
                        Reader.class.getName(),
                        "outbox.consumer.on-failure",
                        "mp.messaging.outgoing.orders.topic",
                        "outbox.shards",
                        "outbox.retention",
                        "outbox.table.prefix",
                        "outbox.relay.idle",
                        "shop.title")
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        java.environment()
                .putAll(Map.of(
                        "OUTBOX_CONSUMER_ON_FAILURE", "park",
                        "MP_MESSAGING_OUTGOING_ORDERS_TOPIC", "sales",
                        "mp_config_profile", "staging",
                        "SHOP_TITLE", "Bazaar",
                        "OUTBOX_SHARDS", "2",
                        "_STAGING_OUTBOX_SHARDS", "4",
                        "outbox_retention", "P2D",
                        "OUTBOX_RETENTION", "P9D",
                        "OUTBOX_TABLE_PREFIX", "variable_"));

        Process process = java.start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }

        assertThat(Files.readAllLines(output))
                .containsSubsequence(
                        "en: [park, sales, 4, P2D, property_, null, Bazaar]",
                        "tr: [park, sales, 4, P2D, property_, null, null]",
                        "az: [park, sales, 4, P2D, property_, null, null]");
    }

    private static String classPath(Path directory) throws IOException, URISyntaxException {
        List<String> entries = new ArrayList<>();
        for (Class<?> type : List.of(Reader.class, Outboxed.class, Config.class)) {
            entries.add(Path.of(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString());
        }
        try (ZipFile payara = new ZipFile(PayaraMicroJar.path().toFile())) {
            for (String name : PAYARA_JARS) {
                Path jar = directory.resolve(name + ".jar");
                try (InputStream in = payara.getInputStream(payara.getEntry("MICRO-INF/runtime/" + name + ".jar"))) {
                    Files.copy(in, jar);
                }
                entries.add(jar.toString());
            }
        }
        return String.join(File.pathSeparator, entries);
    }

    /** Prints the values of the given keys in three locales. */
    static final class Reader {
        private static final String PACKAGE = "fish.payara.nucleus.microprofile.config.";

        private Reader() {}

        public static void main(String[] keys) throws ReflectiveOperationException {
            for (String language : List.of("en", "tr", "az")) {
                Locale.setDefault(Locale.forLanguageTag(language));
                Config config = config();
                List<@Nullable String> values = new ArrayList<>();
                for (String key : keys) {
                    values.add(config.getConfigValue(key).getValue());
                }
                System.out.println(language + ": " + values);
            }
        }

        private static Config config() throws ReflectiveOperationException {
            List<ConfigSource> sources = new ArrayList<>();
            // First, so that these would win a tie with Payara's source.
            ServiceLoader.load(ConfigSource.class).forEach(sources::add);
            sources.add(Class.forName(PACKAGE + "source.EnvironmentConfigSource")
                    .asSubclass(ConfigSource.class)
                    .getConstructor()
                    .newInstance());
            sources.add(new Fixed("file", 100, Map.of("outbox.consumer.on-failure", "retry")));
            sources.add(new Fixed("system properties", 400, Map.of("outbox.table.prefix", "property_")));
            return Class.forName(PACKAGE + "spi.PayaraConfig")
                    .asSubclass(Config.class)
                    .getConstructor(List.class, Map.class, long.class)
                    .newInstance(sources, Map.of(), 0L);
        }
    }

    private record Fixed(String getName, int getOrdinal, Map<String, String> values) implements ConfigSource {
        @Override
        public Set<String> getPropertyNames() {
            return values.keySet();
        }

        @Override
        public @Nullable String getValue(String key) {
            return values.get(key);
        }
    }
}
