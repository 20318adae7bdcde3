package org.eeoutbox.ra;

import jakarta.resource.spi.InvalidPropertyException;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.ConfigProvider;
import org.postgresql.Driver;
import org.postgresql.PGProperty;

/**
 * Where the log is and how to follow it. Read from the application's MicroProfile Config; where the adapter cannot see
 * that API, from system properties and environment variables of the same names. The adapter is deployed on its own
 * and cannot share outbox-api's reader: a second copy of that jar would clash with the application's.
 *
 * @param url the JDBC URL of the database
 * @param user the role; empty for the driver's default
 * @param password its password; empty if it needs none
 * @param slot the replication slot
 * @param publication the publication
 * @param schema the schema of the tables; empty for the role's current one
 * @param table the events' table
 * @param create whether to create publication and slot where they are missing
 * @param checkInterval how often to look at them
 */
record LogSettings(
        String url,
        String user,
        String password,
        String slot,
        String publication,
        String schema,
        String table,
        boolean create,
        Duration checkInterval) {

    static final String URL_KEY = "outbox.cdc.url";
    private static final Pattern NAME = Pattern.compile("[a-z_][a-z0-9_]{0,62}");
    private static final int LONGEST_NAME = 63;
    private static final Duration LONGEST = Duration.ofMinutes(1);

    /** Never with the password, which may also be in the URL. */
    @Override
    public String toString() {
        return "slot '" + slot + "' and publication '" + publication + "' of " + withoutSecrets(url);
    }

    private static String withoutSecrets(String url) {
        return url.replaceFirst("\\?.*", "").replaceFirst("//.*@", "//");
    }

    /** Whether the application publishes events itself. */
    static boolean hasRelay(ClassLoader application) {
        Optional<String> mode = source(application).apply("outbox.relay");
        return mode.isEmpty() || mode.get().strip().equalsIgnoreCase("polling");
    }

    static LogSettings of(ClassLoader application) throws InvalidPropertyException {
        return read(source(application));
    }

    static LogSettings read(Function<String, Optional<String>> source) throws InvalidPropertyException {
        String url = source.apply(URL_KEY).orElse("").strip();
        if (!url.startsWith("jdbc:postgresql:")) {
            throw wrong(
                    URL_KEY,
                    withoutSecrets(url),
                    "the JDBC URL of a PostgreSQL database, jdbc:postgresql://host:port/database");
        }
        String ownSlot = "outbox_" + database(url);
        return new LogSettings(
                url,
                source.apply("outbox.cdc.user").orElse(""),
                source.apply("outbox.cdc.password").orElse(""),
                slot(source, ownSlot.substring(0, Math.min(ownSlot.length(), LONGEST_NAME))),
                name(source, "outbox.cdc.publication", "outbox"),
                source.apply("outbox.table.schema").orElse(""),
                source.apply("outbox.table.prefix").orElse("outbox_") + "event",
                create(source),
                checkInterval(source));
    }

    /** Slots belong to the server, and databases share it. */
    private static String database(String url) throws InvalidPropertyException {
        Properties parts = Driver.parseURL(url, new Properties());
        if (parts == null) {
            throw wrong(URL_KEY, withoutSecrets(url), "a URL that PostgreSQL's driver understands");
        }
        String database = PGProperty.PG_DBNAME.getOrDefault(parts);
        return (database == null ? "" : database).toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_]", "_");
    }

    /** Whatever a slot held for its reader is gone once the adapter has followed it, or has made it anew. */
    private static String slot(Function<String, Optional<String>> source, String preset)
            throws InvalidPropertyException {
        String key = "outbox.cdc.slot";
        String slot = name(source, key, preset);
        if (!slot.startsWith("outbox")) {
            throw wrong(key, slot, "a name that begins with 'outbox', so that no other reader's slot is taken from it");
        }
        return slot;
    }

    private static String name(Function<String, Optional<String>> source, String key, String preset)
            throws InvalidPropertyException {
        String name = source.apply(key).orElse(preset).strip();
        if (!NAME.matcher(name).matches()) {
            throw wrong(key, name, "up to 63 lower-case letters, digits and underscores");
        }
        return name;
    }

    private static boolean create(Function<String, Optional<String>> source) throws InvalidPropertyException {
        String key = "outbox.cdc.create";
        String value = source.apply(key).orElse("true");
        return switch (value.strip().toLowerCase(Locale.ROOT)) {
            case "true", "yes", "y", "on", "1" -> true;
            case "false", "no", "n", "off", "0" -> false;
            default -> throw wrong(key, value, "'true' or 'false'");
        };
    }

    private static Duration checkInterval(Function<String, Optional<String>> source) throws InvalidPropertyException {
        String key = "outbox.cdc.check-interval";
        String value = source.apply(key).orElse("PT10S");
        try {
            Duration interval = duration(value.strip());
            if (interval.compareTo(Duration.ofSeconds(1)) >= 0 && interval.compareTo(LONGEST) <= 0) {
                return interval;
            }
        } catch (DateTimeParseException e) {
            // The same answer as for a duration out of range.
        }
        throw wrong(key, value, "a duration from PT1S to PT1M, such as 10s");
    }

    /** ISO 8601, or one of the units that make sense for at most a minute. */
    private static Duration duration(String text) {
        Matcher millis =
                Pattern.compile("(?i)([0-9]{1,9}) *(ms|millis|milliseconds?)").matcher(text);
        if (millis.matches()) {
            return Duration.ofMillis(Long.parseLong(millis.group(1)));
        }
        return Duration.parse(text.replaceFirst("(?i)^([0-9.]+) *(s|secs?|seconds?)$", "PT$1S")
                .replaceFirst("(?i)^([0-9]+) *(m|mins?|minutes?)$", "PT$1M"));
    }

    private static InvalidPropertyException wrong(String key, String value, String rule) {
        return new InvalidPropertyException("'" + key + "' is '" + value + "', but has to be " + rule + ".");
    }

    private static Function<String, Optional<String>> source(ClassLoader application) {
        try {
            return MicroProfile.of(application);
        } catch (LinkageError | IllegalStateException e) {
            return LogSettings::fromEnvironment;
        }
    }

    static Optional<String> fromEnvironment(String key) {
        String variable = key.replaceAll("[^A-Za-z0-9]", "_").toUpperCase(Locale.ROOT);
        return Optional.ofNullable(System.getProperty(key, System.getenv(variable)))
                .filter(value -> !value.isBlank());
    }

    /** A class of its own, so that the others load where its API is missing. */
    private static final class MicroProfile {
        static Function<String, Optional<String>> of(ClassLoader application) {
            var config = ConfigProvider.getConfig(application);
            return key -> config.getOptionalValue(key, String.class).filter(value -> !value.isBlank());
        }
    }
}
