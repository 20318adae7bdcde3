package org.eeoutbox.lab;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;

/** Sets up and starts a WildFly on free loopback ports. Not thread-safe. */
@NullMarked
public final class WildFly {
    private final Path home;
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

    /** Starts the server and waits for its deployments; throws if one fails. */
    public ServerProcess start() throws IOException {
        if (!commands.isEmpty()) {
            runScript(Files.writeString(
                    home.resolve("setup.cli"),
                    "embed-server --server-config=" + configuration + "\n" + String.join("\n", commands)
                            + "\nstop-embedded-server\n"));
        }
        int port = Ports.choose(0);
        choosePorts(port);
        Path file = home.resolve("system.properties");
        try (OutputStream out = Files.newOutputStream(file)) {
            properties.store(out, null);
        }
        Command server = Command.start(home, List.of("bin/standalone.sh", "-c", configuration, "--properties=" + file));
        server.awaitOutput("WFLYSRV0025", "WFLYSRV0026");
        return new ServerProcess(server, port, server.log());
    }

    private void choosePorts(int http) throws IOException {
        XmlFile xml = new XmlFile(home.resolve("standalone/configuration").resolve(configuration));
        xml.choosePorts("//socket-binding[@port]", "port");
        xml.set("//socket-binding[@name='http']", "port", http);
        xml.save();
    }
}
