package org.eeoutbox.lab;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Sets up and starts an Open Liberty with a free HTTP port on the loopback interface. Not thread-safe. */
@NullMarked
public final class OpenLiberty {
    private static final String FAILED = "CWWKZ00(02|04|12)[EI]|CWWKF0033E|CWWKO0221E";

    private final Path home;
    private final Path config;
    private final Properties properties = new Properties();
    private final List<String> applications = new ArrayList<>();

    private OpenLiberty(Path home) throws IOException {
        this.home = home;
        this.config = Files.createDirectories(home.resolve("usr/servers/test"));
    }

    /** Installs the server below a directory. */
    public static OpenLiberty in(Path directory) throws IOException {
        return new OpenLiberty(Distribution.OPEN_LIBERTY.unpack(directory));
    }

    /** Sets the configuration. The address of {@code defaultHttpEndpoint} is overridden. */
    public OpenLiberty serverXml(String content) throws IOException {
        Files.writeString(config.resolve("server.xml"), content);
        return this;
    }

    /** Adds the feature to the configuration that has been set. */
    public OpenLiberty reactiveMessaging() throws IOException {
        return serverXml(Files.readString(config.resolve("server.xml"))
                .replace("</featureManager>", "<feature>mpReactiveMessaging-3.0</feature></featureManager>"));
    }

    /** Adds a PostgreSQL data source with Liberty's defaults, and the driver. */
    public OpenLiberty dataSource(String jndiName, String url, String user, String password) throws IOException {
        Path file = config.resolve("configDropins/defaults/" + jndiName.replace('/', '-') + ".xml");
        Files.writeString(Directories.createParent(file), """
                <server>
                  <library id="postgresql"><file id="driver" name="%s"/></library>
                  <dataSource jndiName="%s">
                    <jdbcDriver libraryRef="postgresql"/>
                    <properties.postgresql URL="%s" user="%s" password="%s"/>
                  </dataSource>
                </server>
                """.formatted(
                        DatabaseProduct.POSTGRESQL.driverJar(), jndiName, url, user, password));
        return this;
    }

    /** Copies a file to a name relative to {@code server.config.dir}. */
    public OpenLiberty file(String name, Path source) throws IOException {
        Files.copy(source, Directories.createParent(config.resolve(name)));
        return this;
    }

    /** Sets a system property, which MicroProfile Config also reads. */
    public OpenLiberty systemProperty(String key, String value) {
        properties.setProperty(key, value);
        return this;
    }

    /** Deploys an application at the start. */
    public OpenLiberty deploy(Path archive) throws IOException {
        applications.add(name(archive));
        return file("dropins/" + archive.getFileName(), archive);
    }

    /** Starts the server and waits for its deployments; throws if one fails. */
    public AppServer start() throws IOException {
        int port = Ports.choose(0);
        Files.writeString(
                Directories.createParent(config.resolve("configDropins/overrides/http.xml")), """
        <server><httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="%s" httpsPort="-1"/></server>
        """.formatted(port));
        properties.setProperty("com.ibm.ws.logging.console.log.level", "INFO");
        try (OutputStream out = Files.newOutputStream(config.resolve("bootstrap.properties"))) {
            properties.store(out, null);
        }
        Command server = Command.start(home, List.of("bin/server", "run", "test"));
        for (String application : applications) {
            server.awaitOutput("CWWKZ0001I.* " + Pattern.quote(application) + " ", FAILED);
        }
        server.awaitOutput("CWWKO0219I.*defaultHttpEndpoint", FAILED);
        return new Running(server, port);
    }

    private static String name(Path archive) {
        return archive.getFileName().toString().replaceFirst("\\.\\w+$", "");
    }

    private final class Running extends ServerProcess {
        Running(Command command, int port) {
            super(command, port, config.resolve("logs/messages.log"));
        }

        @Override
        public boolean tryDeploy(Path archive) throws IOException {
            int from = logText().length();
            drop(archive, dropIn(archive));
            return awaitLog(from, "CWWKZ00(01I|03I|02E|04E|12I)").matches("CWWKZ000[13]I");
        }

        @Override
        public void undeploy(Path archive) throws IOException {
            String log = logText();
            Files.delete(dropIn(archive));
            // The removal of an application that has failed leaves no message.
            if (Pattern.compile("CWWKZ000[13]I.* " + Pattern.quote(name(archive)) + " ")
                    .matcher(log)
                    .find()) {
                awaitLog(log.length(), "CWWKZ0009I");
            }
        }

        private Path dropIn(Path archive) {
            return config.resolve("dropins").resolve(archive.getFileName());
        }
    }
}
