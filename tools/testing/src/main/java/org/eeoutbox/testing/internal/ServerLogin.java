package org.eeoutbox.testing.internal;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.Setting;

/** The URL and credentials of a database server. Messages show only its address, since a URL's parameters may hold a password. */
public final class ServerLogin {
    /** MySQL 8.4 gives this error for some unknown users (its bug 114876). */
    private static final int PLUGIN_NOT_LOADED = 1524;

    private static final Pattern URL = Pattern.compile(
            "(?<server>jdbc:(?<product>postgresql|mysql|mariadb):(?:\\w+:)?//[\\w.:,\\[\\]-]*)(?:/[^?@;]*)?(?<parameters>\\?.*|)");
    private static final Pattern CURRENT_SCHEMA = Pattern.compile("[?&]currentSchema=([^&]+)");
    private static final Map<String, String> DRIVERS = Map.of(
            "postgresql", "org.postgresql:postgresql",
            "mysql", "com.mysql:mysql-connector-j",
            "mariadb", "org.mariadb.jdbc:mariadb-java-client");

    private final String url;
    private final String server;
    private final String product;
    private final String parameters;
    private final String origin;
    private final Properties credentials = new Properties();

    /** An empty user or password is left to the URL. {@code origin} tells the reader of an error where to correct them. */
    public ServerLogin(String url, String user, String password, String origin) {
        Matcher parts = URL.matcher(url.strip());
        if (!parts.matches()) {
            throw new OutboxConfigurationException("The test kit cannot use the URL in " + origin
                    + ". Write it as jdbc:postgresql://host:port/database, or with mysql or mariadb, and put any"
                    + " parameters after a '?'. For H2, give no URL. For Testcontainers, start the container in a"
                    + " TestDatabase, and name that class in @OutboxTest(database = ...).");
        }
        this.url = parts.group();
        this.server = parts.group("server");
        this.product = parts.group("product");
        this.parameters = parts.group("parameters");
        this.origin = origin;
        if (!user.isEmpty()) {
            credentials.setProperty("user", user);
        }
        if (!password.isEmpty()) {
            credentials.setProperty("password", password);
        }
    }

    static Optional<ServerLogin> of(Config config) {
        return value(config, Setting.TESTING_DATABASE_URL)
                .map(url -> new ServerLogin(
                        url,
                        value(config, Setting.TESTING_DATABASE_USER).orElse(""),
                        value(config, Setting.TESTING_DATABASE_PASSWORD).orElse(""),
                        "'outbox.testing.database.*'"));
    }

    private static Optional<String> value(Config config, Setting setting) {
        return config.getOptionalValue(setting.key(), String.class);
    }

    boolean isPostgres() {
        return product.equals("postgresql");
    }

    String origin() {
        return origin;
    }

    Properties credentials() {
        return (Properties) credentials.clone();
    }

    String urlOf(String database) {
        return server + "/" + database + parameters;
    }

    /** Another user of a MySQL or MariaDB server. Its password is a temporary one, so the server's key need not be verified. */
    ServerLogin as(String user, String password, String database) {
        StringJoiner kept = new StringJoiner("&", server + "/" + database + "?", "");
        for (String parameter : parameters.replaceFirst("\\?", "").split("&", 0)) {
            if (!parameter.matches("(?i)|(user|password\\d?|credentialType|allowPublicKeyRetrieval)=.*")) {
                kept.add(parameter);
            }
        }
        // Without TLS, a user's first login needs that key.
        kept.add("allowPublicKeyRetrieval=true");
        return new ServerLogin(kept.toString(), user, password, origin);
    }

    /** Advises a new user, since a grant to the given one, who may be the application's, would expose its data to tests. */
    String adviseSeparateUser() {
        String statements = isPostgres()
                ? "CREATE USER outbox_tester CREATEDB PASSWORD '<password>';"
                : "CREATE USER outbox_tester IDENTIFIED BY '<password>';"
                        + " GRANT ALL ON `outbox\\_test\\_%`.* TO outbox_tester;";
        return "Create a user only for tests, as an administrator: " + statements + " Then name it in " + origin
                + (isPostgres() ? "." : ", and leave the database's name out of the URL.")
                + (product.equals("mysql")
                        ? " With partial_revokes, MySQL ignores that pattern, so name a user who may create databases and users instead."
                        : "");
    }

    /** The first schema of a PostgreSQL URL's search path, as an SQL identifier. */
    Optional<String> currentSchema() {
        Matcher parameter = CURRENT_SCHEMA.matcher(parameters);
        if (!isPostgres() || !parameter.find()) {
            return Optional.empty();
        }
        String first = URLDecoder.decode(parameter.group(1), StandardCharsets.UTF_8)
                .split(",", 2)[0]
                .strip();
        return Optional.of(first).filter(name -> name.matches("\\w+|\"[^\"$]+\""));
    }

    /** Connects to the database that the URL names. */
    Connection connect() {
        return connect(url);
    }

    Connection connect(String target) {
        try {
            DriverManager.getDriver(target);
        } catch (SQLException e) {
            throw new OutboxConfigurationException(
                    "No JDBC driver accepts the URL of " + server + ". Add " + DRIVERS.get(product)
                            + " as a test dependency, or correct the URL in " + origin + ".",
                    e);
        }
        try {
            return DriverManager.getConnection(target, credentials());
        } catch (SQLException e) {
            throw new OutboxConfigurationException(
                    "The test kit cannot connect to " + server + ". " + fixFor(e) + " in " + origin
                            + ". The driver reports: " + e.getMessage(),
                    e);
        }
    }

    private static String fixFor(SQLException failure) {
        String state = Objects.toString(failure.getSQLState(), "");
        // PostgreSQL's driver reports a missing password as 08004.
        if (state.startsWith("28") || state.equals("08004") || failure.getErrorCode() == PLUGIN_NOT_LOADED) {
            return "Correct the user and password";
        }
        if (state.startsWith("3D") || state.startsWith("42")) {
            return "Name an existing database that the user may open";
        }
        return "Start the server, or correct the URL";
    }

    @Override
    public String toString() {
        return server;
    }
}
