package org.eeoutbox.ra;

import jakarta.resource.spi.InvalidPropertyException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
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
    private static final Pattern AMOUNT = Pattern.compile("(?![1-9]\\d{0,2}\\.\\d{3}(?!\\d))(\\d+(?:\\.\\d+)?)\\s*"
            + "(m|(?i:ms|millis|s|h|d|w|(?:millisecond|sec|second|min|minute|hr|hour|day|week)s?))(?![A-Za-z])\\s*");

    /** Only what the driver can parse, since it logs other URLs with their passwords. */
    private static final Pattern LIBPQ_URL = Pattern.compile("(?!.*%(?!\\p{XDigit}{2}))postgres(?:ql)?://"
            + "(?:(?<user>[^:/]+)(?::(?<password>[^/]*))?@)?(?<rest>[^@/?]+/[^@/?]*(?:\\?.*)?)");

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
        String url = jdbcUrl(source.apply(URL_KEY).orElse("").strip());
        if (!url.startsWith("jdbc:postgresql:")) {
            throw wrong(
                    URL_KEY,
                    withoutSecrets(url),
                    "the JDBC URL of a PostgreSQL database, jdbc:postgresql://host:port/database");
        }
        String ownSlot = "outbox_" + database(url);
        return new LogSettings(
                url,
                source.apply("outbox.cdc.user").orElse("").strip(),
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
            throw wrong(key, slot, "a name that begins with 'outbox', so that it cannot be another reader's slot");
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
        } catch (DateTimeParseException | ArithmeticException e) {
            // The same answer as for a duration out of range.
        }
        throw wrong(key, value, "a duration from PT1S to PT1M, such as 10s");
    }

    /** ISO 8601, or amounts with units. A test compares this with outbox-api's reader. */
    private static Duration duration(String text) {
        Matcher part = AMOUNT.matcher(text);
        Duration sum = Duration.ZERO;
        while (part.lookingAt()) {
            String unit = part.group(2).toLowerCase(Locale.ROOT);
            long millis =
                    switch (unit.charAt(0)) {
                        case 's' -> 1_000;
                        case 'h' -> 3_600_000;
                        case 'd' -> 86_400_000;
                        case 'w' -> 604_800_000;
                        default -> unit.matches("m|min.*") ? 60_000 : 1;
                    };
            sum = sum.plusMillis(new BigDecimal(part.group(1))
                    .multiply(BigDecimal.valueOf(millis))
                    .longValueExact());
            if (part.end() == text.length()) {
                return sum;
            }
            part.region(part.end(), text.length());
        }
        return Duration.parse(text);
    }

    /** Makes a JDBC URL of {@code postgres://user:password@host/database}. The driver decodes the parameters. */
    private static String jdbcUrl(String url) {
        Matcher parts = LIBPQ_URL.matcher(url);
        if (!parts.matches()) {
            return url;
        }
        StringBuilder jdbc = new StringBuilder("jdbc:postgresql://").append(parts.group("rest"));
        for (String name : List.of("user", "password")) {
            if (parts.group(name) != null) {
                jdbc.append(jdbc.indexOf("?") < 0 ? '?' : '&').append(name).append('=');
                jdbc.append(parts.group(name).replace("+", "%2B").replace("&", "%26"));
            }
        }
        return jdbc.toString();
    }

    private static InvalidPropertyException wrong(String key, String value, String rule) {
        return new InvalidPropertyException("'" + key + "' is '" + value + "', but must be " + rule + ".");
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
