package org.eeoutbox.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import java.net.URLDecoder;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eeoutbox.OutboxOperationException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A JDBC URL, or a URI such as {@code postgres://user:password@host/db}. No error message quotes any part of it. */
@NullMarked
final class DatabaseUrl {

    private static final Pattern SCHEME = Pattern.compile("(?is)(jdbc:)?([a-z0-9]+):(.*)");
    private static final Pattern JDBC_WITH_USER = Pattern.compile("//[^?(\\[;]*@.*");
    private static final String HOST = "(?:[\\w.-]+|\\[[\\w:.%]+])(?::\\d{1,5})?";
    private static final Pattern URI = Pattern.compile("//(?:(?<user>[^:/?]*)(?::(?<password>[^/?]*))?@)?" + "(?<hosts>"
            + HOST + "(?:," + HOST + ")*)(?:/(?<path>[^/?@]*)/?)?(?:\\?(?<query>.*))?");

    /** The native clients' parameters, which the JDBC drivers would ignore silently. */
    private static final Map<String, String> LIBPQ_PARAMETERS = Map.of(
            "connect_timeout",
            "connectTimeout",
            "application_name",
            "ApplicationName",
            "channel_binding",
            "channelBinding");

    private static final Map<String, String> MYSQL_PARAMETERS =
            Map.of("ssl-mode", "sslMode", "ssl_mode", "sslMode", "sslmode", "sslMode");

    private final Properties credentials = new Properties();
    private final String database;
    private final String jdbc;

    DatabaseUrl(String text) {
        // Docker's env files pass quotes on as part of the value.
        Matcher url = SCHEME.matcher(text.strip().replaceFirst("^([\"'])(.*)\\1$", "$2"));
        if (!url.matches()) {
            throw invalid();
        }
        database = databaseName(url.group(2));
        String rest = url.group(3);
        boolean verbatim = url.group(1) != null && !JDBC_WITH_USER.matcher(rest).matches();
        jdbc = "jdbc:" + database + ":" + (verbatim ? rest : translate(rest));
    }

    /** The name of the dialect for a URL scheme or a product name. */
    static String databaseName(String text) {
        String name = text.strip().toLowerCase(Locale.ROOT);
        return name.equals("postgres") ? "postgresql" : name;
    }

    static OutboxOperationException invalid() {
        return new OutboxOperationException("invalid database URL. Use postgres://USER:PASSWORD@HOST:PORT/DATABASE,"
                + " the same with mysql:// or mariadb://, or a JDBC URL for one of these or H2."
                + " Percent-encode / ? and % in the user and password: %2F %3F %25");
    }

    String database() {
        return database;
    }

    String jdbc() {
        return jdbc;
    }

    /** The user and password that were taken out of the URL, as JDBC properties. */
    Properties credentials() {
        return credentials;
    }

    private String translate(String rest) {
        Matcher uri = URI.matcher(rest);
        if (!uri.matches()) {
            throw invalid();
        }
        putCredential("user", uri.group("user"));
        putCredential("password", uri.group("password"));
        return "//" + uri.group("hosts") + "/" + requireNonNullElse(uri.group("path"), "")
                + query(requireNonNullElse(uri.group("query"), ""));
    }

    private String query(String text) {
        Map<String, String> renamed = database.equals("postgresql") ? LIBPQ_PARAMETERS : MYSQL_PARAMETERS;
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        for (String parameter : text.split("&", -1)) {
            String[] pair = parameter.split("=", 2);
            if (!pair[0].matches("[\\w.-]*")) {
                throw invalid();
            } else if (pair.length == 2 && pair[0].matches("user|password")) {
                putCredential(pair[0], pair[1]);
            } else if (!parameter.isEmpty()) {
                query.add(renamed.getOrDefault(pair[0], pair[0]) + parameter.substring(pair[0].length()));
            }
        }
        return query.toString();
    }

    private void putCredential(String key, @Nullable String encoded) {
        if (encoded == null || encoded.isEmpty()) {
            return;
        }
        try {
            // A plus means a space only in HTML forms.
            credentials.setProperty(key, URLDecoder.decode(encoded.replace("+", "%2B"), UTF_8));
        } catch (IllegalArgumentException e) {
            throw invalid();
        }
    }
}
