package org.eeoutbox.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import javax.sql.DataSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Where the outbox is. A password is no option: others could read it in the list of processes. */
final class DatabaseOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "JDBC URL, or postgres://, mysql:// or mariadb://USER@HOST/DB. Default: OUTBOX_URL.")
    private String url;

    @Option(names = "--user", paramLabel = "NAME", description = "Database user. Default: the URL's, or OUTBOX_USER.")
    private String user;

    @Option(
            names = "--password",
            interactive = true,
            arity = "0",
            prompt = "Password: ",
            description = "Prompt for the password. Default: the URL's, or OUTBOX_PASSWORD.")
    private char[] password;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Read the password from this file's first line.")
    private Path passwordFile;

    @Option(
            names = "--driver",
            paramLabel = "JAR",
            description = "JDBC driver; outboxctl.jar needs one for MySQL and MariaDB. Default: OUTBOX_DRIVER.")
    private Path driver;

    DataSource dataSource(Map<String, String> environment, boolean mayCreate) {
        String text = url == null ? environment.get("OUTBOX_URL") : url;
        if (text == null || text.isBlank()) {
            throw bad("no database given; set --url or OUTBOX_URL");
        }
        DatabaseUrl address = new DatabaseUrl(text);
        Properties login = new Properties();
        put(login, "user", environment.get("OUTBOX_USER"));
        put(login, "password", environment.get("OUTBOX_PASSWORD"));
        login.putAll(address.credentials());
        put(login, "user", user);
        put(login, "password", password());
        if (address.database().equals("postgresql")) {
            // Named statements fail behind a transaction pooler.
            login.setProperty("prepareThreshold", "0");
        }
        if (address.database().equals("h2") && !mayCreate) {
            // Else H2 makes an empty database of a name that is misspelt.
            login.setProperty("IFEXISTS", "TRUE");
        }
        String variable = environment.getOrDefault("OUTBOX_DRIVER", "").strip();
        Path jar = driver == null && !variable.isEmpty() ? Path.of(variable) : driver;
        return DriverDataSource.of(Drivers.find(address, jar), address.jdbc(), login);
    }

    private String password() {
        if (password != null) {
            return new String(password);
        }
        if (passwordFile == null) {
            return null;
        }
        if (!Files.isReadable(passwordFile)) {
            throw bad("--password-file " + passwordFile + " is missing or unreadable");
        }
        try {
            return TextFile.readSecret("--password-file", passwordFile)
                    .lines()
                    .findFirst()
                    .orElse("");
        } catch (IOException e) {
            throw bad("--password-file " + passwordFile + " cannot be read: " + e.getMessage());
        }
    }

    private static void put(Properties login, String key, String value) {
        if (value != null) {
            login.setProperty(key, value);
        }
    }

    private ParameterException bad(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
