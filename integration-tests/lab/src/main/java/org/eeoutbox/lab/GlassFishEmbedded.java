package org.eeoutbox.lab;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import org.jspecify.annotations.NullMarked;

/** Sets up and starts GlassFish Embedded 8 on free loopback ports, without its JMS broker. Not thread-safe. */
@NullMarked
public final class GlassFishEmbedded {
    private final Path home;
    private final List<String> options = new ArrayList<>(ChildJvm.QUICK_START);
    private final List<String> classPath = new ArrayList<>();
    private final List<String> commands = new ArrayList<>();
    private final List<Path> archives = new ArrayList<>();

    private GlassFishEmbedded(Path home) {
        this.home = home;
    }

    /** A server whose files are below a directory. */
    public static GlassFishEmbedded in(Path directory) throws IOException {
        return new GlassFishEmbedded(Files.createTempDirectory(Files.createDirectories(directory), "server")
                .toAbsolutePath());
    }

    /** Adds a jar, such as a JDBC driver, to the server's class path. */
    public GlassFishEmbedded library(Path jar) {
        classPath.add(jar.toAbsolutePath().toString());
        return this;
    }

    /** Creates a JDBC resource before the deployments. */
    public GlassFishEmbedded jdbcResource(JdbcResource resource) {
        resource.commands().lines().forEach(commands::add);
        return this;
    }

    /** Sets a system property, which MicroProfile Config also reads. */
    public GlassFishEmbedded systemProperty(String key, String value) {
        options.add("-D" + key + "=" + value);
        return this;
    }

    /** Deploys an archive at the start, in the order of the calls. */
    public GlassFishEmbedded deploy(Path archive) {
        archives.add(archive);
        return this;
    }

    /** Starts the server and waits for its commands and deployments; throws if one fails. */
    public Running start() throws IOException {
        int port = Ports.choose(0);
        Command command = Command.start(home, commandLine(port));
        command.awaitOutput(GlassFishMain.READY, "Exception in thread \"main\"");
        Running server = new Running(command, port);
        try {
            for (Path archive : archives) {
                server.run("deploy", archive.toAbsolutePath().toString());
            }
        } catch (IOException e) {
            server.close();
            throw e;
        }
        return server;
    }

    private List<String> commandLine(int port) throws IOException {
        Path jar = Distribution.GLASSFISH.file();
        Path domain = home.resolve("domain.xml");
        List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        try (JarFile server = new JarFile(jar.toFile());
                InputStream template = server.getInputStream(server.getEntry("org/glassfish/embed/domain.xml"))) {
            Files.copy(template, domain);
            // Only java -jar reads these from the manifest, and it allows no other jar.
            Attributes manifest = server.getManifest().getMainAttributes();
            for (String name : manifest.getValue("Add-Opens").split(" ", -1)) {
                words.add("--add-opens=" + name + "=ALL-UNNAMED");
            }
            for (String name : manifest.getValue("Add-Exports").split(" ", -1)) {
                words.add("--add-exports=" + name + "=ALL-UNNAMED");
            }
        }
        bindListeners(new XmlFile(domain));
        List<String> jars = new ArrayList<>(
                List.of(jar.toString(), Classpath.of(GlassFishMain.class).toString()));
        jars.addAll(classPath);
        words.addAll(options);
        words.addAll(List.of(
                "-Djava.io.tmpdir=" + home,
                "-cp",
                String.join(File.pathSeparator, jars),
                GlassFishMain.class.getName(),
                "--domainConfigFile=" + domain,
                "--httpPort=" + port));
        words.addAll(commands);
        return words;
    }

    private static void bindListeners(XmlFile xml) throws IOException {
        xml.set("//network-listener | //iiop-listener | //jmx-connector", "address", "127.0.0.1");
        xml.choosePorts("//iiop-listener", "port");
        xml.set("//jms-service", "type", "DISABLED");
        xml.save();
    }

    /** The started server. */
    public static final class Running extends ServerProcess {
        private final Writer input;

        private Running(Command command, int port) {
            super(command, port, command.log());
            input = command.process().outputWriter(StandardCharsets.UTF_8);
        }

        /** Runs one admin command. If it fails, throws with what the server has logged meanwhile. */
        public void run(String... command) throws IOException {
            int from = logText().length();
            input.write(String.join("\t", command) + "\n");
            input.flush();
            if (awaitLog(from, GlassFishMain.READY + "(SUCCESS|WARNING|FAILURE)")
                    .endsWith("FAILURE")) {
                throw new IOException(String.join(" ", command) + " failed; from " + log() + ":\n"
                        + logText().substring(from));
            }
        }

        @Override
        public boolean tryDeploy(Path archive) {
            try {
                run(
                        "deploy",
                        "--name=" + archive.getFileName(),
                        archive.toAbsolutePath().toString());
                return true;
            } catch (IOException refused) {
                return false;
            }
        }

        @Override
        public void undeploy(Path archive) throws IOException {
            run("undeploy", archive.getFileName().toString());
        }
    }
}
