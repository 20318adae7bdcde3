package org.eeoutbox.testing.internal;

import io.smallrye.config.PropertiesConfigSource;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ConfigKey;
import org.eeoutbox.internal.config.ConfigKeys;
import org.eeoutbox.internal.config.KnownKeys;
import org.eeoutbox.internal.config.RelayMode;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.spi.AesGcmProtector;

/** Combines the application's configuration with the kit's settings, and with the test's overrides above both. */
final class TestConfiguration {
    /** One shard makes the order of events independent of their aggregates' hashes. */
    private static final Map<String, String> SETTINGS = Map.of(
            "mp.config.profile",
            "test",
            RelayMode.KEY,
            "polling",
            "outbox.messaging.derived-names",
            "true",
            "outbox.shards",
            "1",
            "outbox.retention",
            "P1D");

    /** Encrypts sensitive events if the application gets its key only in production. */
    private static final String OWN_KEY = "kit:" + randomKey();

    private static final Pattern NAMES_URL =
            Pattern.compile("(?i)^\\s*(export\\s+|[%_]?test[._])?outbox[._]testing[._]database[._]url[\\s=:]*[^\\s=:]");

    private static final int ABOVE_SYSTEM_PROPERTIES = 1000;

    private final Map<String, String> values = new HashMap<>(SETTINGS);
    private final List<ConfigSource> profileFiles;
    private final Config declared;

    /** Reads the sources of the thread's class loader. */
    TestConfiguration(Map<String, String> overrides) {
        values.putAll(SmallRyeMetrics.settings());
        values.putAll(overrides);
        Config standard = read(values, List.of());
        profileFiles = Stream.concat(
                        ProfileFiles.missingFrom(standard).stream(), ProfileFiles.repairs(standard).stream())
                .toList();
        declared = profileFiles.isEmpty() ? standard : read(values, profileFiles);
    }

    /** The configuration before it is adapted to the test's database. */
    Config declared() {
        return declared;
    }

    /** Refuses an unknown key that is meant for the kit, since the test would otherwise run on H2. */
    void refuseMisspeltKeys() {
        for (String name : new ConfigKeys(declared).names()) {
            if (isMeantForTheKit(ConfigKey.of(name))) {
                for (String problem : KnownKeys.strangers(declared)) {
                    if (problem.contains("'" + name + "' ")) {
                        throw new OutboxConfigurationException(problem);
                    }
                }
            }
        }
    }

    /** Call it before H2 is used. Refuses a file in which a person would read a database's URL, and the configuration reads none. */
    void refuseUnreadUrl() throws IOException {
        String key = Setting.TESTING_DATABASE_URL.key();
        if (declared.getConfigValue(key).getRawValue() != null) {
            return;
        }
        for (URL file : ProfileFiles.all(declared)) {
            // A key that can be read is off on purpose, by a profile, or has been reported with its file.
            if (!Collections.disjoint(
                    new PropertiesConfigSource(file, 0).getPropertyNames(), List.of(key, "%test." + key))) {
                continue;
            }
            try (InputStream in = file.openStream()) {
                // What remains is the same in UTF-8 and Latin-1.
                String ascii =
                        new String(in.readAllBytes(), StandardCharsets.ISO_8859_1).replaceAll("[^\\r\\n\\t -~]", "");
                if (ascii.lines().noneMatch(NAMES_URL.asPredicate())) {
                    continue;
                }
            }
            throw new OutboxConfigurationException("The test would run on H2, and not on the database in " + file
                    + ", whose key is not read. Save that file as UTF-8 without a byte order"
                    + " mark and with ordinary line ends, and type the key again as '" + key + "'.");
        }
    }

    private static boolean isMeantForTheKit(ConfigKey key) {
        return key.afterTypoOf("outbox.testing.").isPresent()
                || key.afterTypoOf("outbox.test.database.").isPresent();
    }

    boolean declaresSchemaMode(String mode) {
        return declared.getOptionalValue(Setting.SCHEMA.key(), String.class)
                .orElse("")
                .strip()
                .equalsIgnoreCase(mode);
    }

    Config adaptedTo(TablePlan tables) {
        Map<String, String> adapted = new HashMap<>(values);
        if (declared.getOptionalValue(AesGcmProtector.KEYS_KEY, String.class).isEmpty()) {
            adapted.putIfAbsent(AesGcmProtector.KEYS_KEY, OWN_KEY);
        }
        if (!tables.migrated() || !declaresSchemaMode("await")) {
            adapted.putIfAbsent(Setting.SCHEMA.key(), "create");
        }
        if (tables.schemasAreDatabases()) {
            adapted.keySet().removeIf(key -> key.endsWith(Setting.TABLE_SCHEMA.key()));
            adapted.put(Setting.TABLE_SCHEMA.key(), "");
        }
        return read(adapted, profileFiles);
    }

    private static String randomKey() {
        byte[] key = new byte[32];
        new SecureRandom().nextBytes(key);
        return Base64.getEncoder().encodeToString(key);
    }

    private static Config read(Map<String, String> values, List<ConfigSource> files) {
        return ConfigProviderResolver.instance()
                .getBuilder()
                .forClassLoader(Thread.currentThread().getContextClassLoader())
                .addDefaultSources()
                .addDiscoveredSources()
                .addDiscoveredConverters()
                .withSources(files.toArray(ConfigSource[]::new))
                .withSources(new PropertiesConfigSource(values, "@OutboxTest", ABOVE_SYSTEM_PROPERTIES))
                .build();
    }
}
