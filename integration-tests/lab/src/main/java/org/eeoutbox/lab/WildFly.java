package org.eeoutbox.lab;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Sets up and starts a WildFly on free loopback ports. Not thread-safe. */
@NullMarked
public final class WildFly {
    /** The attributes of a data source that validates each connection before it hands it out. */
    public static final String VALIDATING = "validate-on-match=true, valid-connection-checker-class-name="
            + "org.jboss.jca.adapters.jdbc.extensions.novendor.JDBC4ValidConnectionChecker";

    private final Path home;
    private final Set<DatabaseProduct> drivers = EnumSet.noneOf(DatabaseProduct.class);
    private final Properties properties = new Properties();
    private final List<String> commands = new ArrayList<>();
    private String configuration = "standalone.xml";

    private WildFly(Path home) {
        this.home = home;
    }

    /** Installs the server below a directory. */
    public static WildFly in(Path directory) throws IOException {
        return new WildFly(Distribution.WILDFLY.unpack(directory));
    }

    /** Installs WildFly Preview, which has Jakarta EE 11 and Hibernate 7, below a directory. */
    public static WildFly previewIn(Path directory) throws IOException {
        return new WildFly(Distribution.WILDFLY_PREVIEW.unpack(directory));
    }

    /** Uses a server that is installed already. */
    public static WildFly at(Path home) {
        return new WildFly(home.toAbsolutePath());
    }

    /** Chooses a configuration other than {@code standalone.xml}. */
    public WildFly configuration(String fileName) {
        configuration = fileName;
        return this;
    }

    /** Enables MicroProfile Reactive Messaging. */
    public WildFly reactiveMessaging() {
        for (String name : List.of("reactive-streams-operators-smallrye", "reactive-messaging-smallrye")) {
            cli("/extension=org.wildfly.extension.microprofile." + name + ":add");
            cli("/subsystem=microprofile-" + name + ":add");
        }
        return this;
    }

    /** Removes every MicroProfile subsystem and extension, and the modules of MicroProfile and of SmallRye Config. */
    public WildFly withoutMicroProfile() throws IOException {
        XmlFile xml = new XmlFile(home.resolve("standalone/configuration").resolve(configuration));
        xml.remove("//extension[contains(@module, 'microprofile')]");
        xml.removeNamespaces("//subsystem", "microprofile");
        xml.save();
        for (String modules : List.of(
                "org/eclipse/microprofile",
                "org/wildfly/extension/microprofile",
                "org/wildfly/microprofile",
                "org/jboss/resteasy/microprofile",
                "org/jboss/resteasy/resteasy-client-microprofile",
                "io/smallrye/config",
                "io/smallrye/reactive/messaging")) {
            Directories.delete(home.resolve("modules/system/layers/base").resolve(modules));
        }
        return this;
    }

    /** Installs the JDBC driver, under the name {@link DatabaseProduct#id()}. */
    public WildFly driver(DatabaseProduct product) {
        drivers.add(product);
        return this;
    }

    /**
     * Adds a data source, and the driver for its URL. It is named after the last part of its JNDI name.
     *
     * @param attributes what differs from WildFly's defaults, such as {@code max-pool-size=32}
     */
    public WildFly dataSource(String jndiName, String url, String user, String password, String... attributes) {
        DatabaseProduct product = DatabaseProduct.parse("The URL of " + jndiName, url.split(":", 3)[1]);
        String name = jndiName.substring(jndiName.lastIndexOf('/') + 1);
        List<String> all = new ArrayList<>(List.of(attributes));
        all.add("jndi-name=%s, driver-name=%s".formatted(jndiName, product.id()));
        all.add("connection-url=\"%s\", user-name=%s, password=%s".formatted(url, user, password));
        return driver(product)
                .cli("/subsystem=datasources/data-source=" + name + ":add(" + String.join(", ", all) + ")");
    }

    /** Adds CLI commands, one per line, that change the configuration before the start. */
    public WildFly cli(String lines) {
        commands.add(lines);
        return this;
    }

    /** Runs a complete CLI script, which embeds the server itself, now. */
    public WildFly runScript(Path script) throws IOException {
        Command.run(home, List.of("bin/jboss-cli.sh", "--file=" + script.toAbsolutePath()));
        return this;
    }

    /** Runs a shell command in the server's directory, now. */
    public WildFly runShell(String command) throws IOException {
        Command.run(home, List.of("sh", "-c", command));
        return this;
    }

    /** Sets a system property, which MicroProfile Config also reads. */
    public WildFly systemProperty(String key, String value) {
        properties.setProperty(key, value);
        return this;
    }

    /** Deploys an archive at the start. */
    public WildFly deploy(Path archive) throws IOException {
        Files.copy(archive, home.resolve("standalone/deployments").resolve(archive.getFileName()));
        return this;
    }

    /** Scans for deployments every 300 ms instead of every 5 s, for tests that deploy to the running server. */
    public WildFly scanOften() {
        return cli("/subsystem=deployment-scanner/scanner=default:write-attribute(name=scan-interval, value=300)");
    }

    /** Starts the server and waits for its deployments; throws if one fails. */
    public AppServer start() throws IOException {
        if (!commands.isEmpty() || !drivers.isEmpty()) {
            apply(script(configuration));
        }
        int port = Ports.choose(0);
        choosePorts(port);
        Path file = home.resolve("system.properties");
        try (OutputStream out = Files.newOutputStream(file)) {
            properties.store(out, null);
        }
        Command server = Command.start(home, List.of("bin/standalone.sh", "-c", configuration, "--properties=" + file));
        server.awaitOutput("WFLYSRV0025", "WFLYSRV0026");
        return new Running(server, port);
    }

    /**
     * Writes the changed configuration to another file, for a caller that starts the server itself. Does nothing if an
     * earlier run has written it with the same commands and drivers.
     */
    public void saveAs(String fileName) throws IOException {
        String script = script(fileName);
        Path applied = home.resolve(fileName + ".cli");
        if (Files.exists(applied) && Files.readString(applied).equals(script)) {
            return;
        }
        Files.deleteIfExists(applied);
        Path original = home.resolve("standalone/configuration").resolve(configuration);
        Files.copy(original, original.resolveSibling(fileName), StandardCopyOption.REPLACE_EXISTING);
        apply(script);
        Files.writeString(applied, script);
    }

    private String script(String fileName) throws IOException {
        StringBuilder script = new StringBuilder("embed-server --server-config=" + fileName + "\n");
        for (DatabaseProduct product : drivers) {
            script.append(DriverModule.of(product).commands(product));
        }
        return script + String.join("\n", commands) + "\nstop-embedded-server\n";
    }

    private void apply(String script) throws IOException {
        // "module add" refuses to replace a module that an earlier run has left.
        for (DatabaseProduct product : drivers) {
            Directories.delete(home.resolve("modules")
                    .resolve(DriverModule.of(product).name().replace('.', '/')));
        }
        runScript(Files.writeString(home.resolve("setup.cli"), script));
    }

    private record DriverModule(String name, String dependencies) {
        static DriverModule of(DatabaseProduct product) {
            return switch (product) {
                case POSTGRESQL ->
                    new DriverModule("org.postgresql", "java.security.sasl,java.xml,jdk.net,jakarta.transaction.api");
                case MARIADB -> new DriverModule("org.mariadb", "java.transaction.xa,java.logging,jdk.net,org.slf4j");
                case MYSQL ->
                    new DriverModule("com.mysql", "java.security.sasl,java.xml,java.transaction.xa,java.logging");
            };
        }

        /** The comment changes with the jar, even if its name does not. */
        String commands(DatabaseProduct product) throws IOException {
            Path jar = product.driverJar().toAbsolutePath();
            return """
                    # The driver is of %5$s.
                    module add --name=%1$s --resources=%2$s --dependencies=java.sql,java.naming,java.management,%3$s
                    /subsystem=datasources/jdbc-driver=%4$s:add(driver-name=%4$s, driver-module-name=%1$s)
                    """.formatted(name, jar, dependencies, product.id(), Files.getLastModifiedTime(jar));
        }
    }

    private void choosePorts(int http) throws IOException {
        XmlFile xml = new XmlFile(home.resolve("standalone/configuration").resolve(configuration));
        xml.choosePorts("//socket-binding[@port]", "port");
        xml.set("//socket-binding[@name='http']", "port", http);
        xml.save();
    }

    private final class Running extends ServerProcess {
        Running(Command command, int port) {
            super(command, port, command.log());
        }

        @Override
        public boolean tryDeploy(Path archive) throws IOException {
            drop(archive, file(archive, ""));
            await(this, "the deployment of " + archive, () -> has(archive, ".deployed") || has(archive, ".failed"));
            return has(archive, ".deployed");
        }

        @Override
        public void undeploy(Path archive) throws IOException {
            boolean started = has(archive, ".deployed");
            Files.delete(file(archive, ""));
            await(
                    this,
                    "the removal of " + archive,
                    () -> (!started || has(archive, ".undeployed"))
                            && Stream.of(".deployed", ".failed", ".isundeploying")
                                    .noneMatch(marker -> has(archive, marker)));
        }

        private boolean has(Path archive, String marker) {
            return Files.exists(file(archive, marker));
        }

        private Path file(Path archive, String marker) {
            return home.resolve("standalone/deployments").resolve(archive.getFileName() + marker);
        }
    }
}
