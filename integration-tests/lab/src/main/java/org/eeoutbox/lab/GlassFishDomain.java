package org.eeoutbox.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Sets up and starts a domain of Payara Server on free loopback ports, without clustering. Its OpenMQ and
 * its default database run inside the server's process. Not thread-safe.
 */
@NullMarked
public final class GlassFishDomain {
    private static final String LOOPBACK = "127.0.0.1";
    private static final String CONFIG = "//config[@name='server-config']";

    private final Path home;
    private final Path domain;
    private final XmlFile xml;
    private final int httpPort = Ports.choose(0);
    private final int adminPort = Ports.choose(0);
    private final List<String> commands = new ArrayList<>();
    private final List<Path> archives = new ArrayList<>();

    private GlassFishDomain(Path home) throws IOException {
        this.home = home;
        this.domain = home.resolve("glassfish/domains/domain1");
        this.xml = new XmlFile(domain.resolve("config/domain.xml"));
    }

    /** Installs Payara Server 6 below a directory. */
    public static GlassFishDomain payaraServer(Path directory) throws IOException {
        GlassFishDomain payara = new GlassFishDomain(Distribution.PAYARA_SERVER.unpack(directory));
        Files.delete(payara.home.resolve("glassfish/modules/phonehome-bootstrap.jar"));
        payara.xml.set("//hazelcast-config-specific-configuration", "enabled", false);
        // H2's AUTO_SERVER mode opens a port.
        return payara.systemProperty("h2.bindAddress", LOOPBACK);
    }

    /** Adds a jar, such as a JDBC driver, to the server's class path. */
    public GlassFishDomain library(Path jar) throws IOException {
        Files.copy(jar, domain.resolve("lib").resolve(jar.getFileName()));
        return this;
    }

    /** Creates a JDBC resource before the deployments. */
    public GlassFishDomain jdbcResource(JdbcResource resource) {
        return asadmin(resource.commands());
    }

    /** Adds asadmin commands, one per line, to run before the deployments. Every blank separates two arguments. */
    public GlassFishDomain asadmin(String lines) {
        lines.lines().filter(line -> !line.isBlank()).forEach(commands::add);
        return this;
    }

    /** Sets a system property, which MicroProfile Config also reads. */
    public GlassFishDomain systemProperty(String key, String value) {
        xml.add(CONFIG, "system-property", Map.of("name", key, "value", value));
        return this;
    }

    /** Deploys an archive at the start, in the order of the calls. */
    public GlassFishDomain deploy(Path archive) {
        archives.add(archive.toAbsolutePath());
        return this;
    }

    /** Starts the server and waits for its commands and deployments; throws if one fails. */
    public AppServer start() throws IOException {
        bindListeners();
        bindOpenMq();
        xml.save();
        Command server = Command.start(home, List.of("bin/asadmin", "start-domain", "--verbose"));
        server.awaitOutput("startup time ?:", "Command start-domain failed");
        try {
            for (String command : commands) {
                run(command.strip().split(" +", -1));
            }
            for (Path archive : archives) {
                run("deploy", archive.toString());
            }
        } catch (IOException e) {
            server.close();
            throw new IOException(e.getMessage() + "\nThe server's log is " + server.log(), e);
        }
        return new Running(server);
    }

    /** Runs one asadmin command on the started server and returns its output; throws if it fails. */
    public String run(String... command) throws IOException {
        List<String> words = new ArrayList<>(
                List.of("bin/asadmin", "--host=" + LOOPBACK, "--port=" + adminPort, "--interactive=false"));
        words.addAll(List.of(command));
        return Command.run(home, words);
    }

    private void bindListeners() {
        String listeners = CONFIG + "//*[self::network-listener or self::iiop-listener or self::jmx-connector]";
        xml.set(listeners, "address", LOOPBACK);
        xml.choosePorts(listeners, "port");
        xml.set(listeners + "[@name='http-listener-1']", "port", httpPort);
        xml.set(listeners + "[@name='admin-listener']", "port", adminPort);
        xml.set(CONFIG + "//jmx-connector", "enabled", false);
        // These bundles include a telnet shell on a fixed port.
        xml.remove("//jvm-options[contains(., 'additionalOSGiBundlesToStart')]");
    }

    private void bindOpenMq() {
        systemProperty("imq.hostname", LOOPBACK);
        systemProperty("imq.jmx.enabled", "false");
        xml.choosePorts(CONFIG + "/system-property[@name='JMS_PROVIDER_PORT']", "value");
        xml.add(CONFIG, "jms-service", Map.of("type", "EMBEDDED", "default-jms-host", "default_JMS_host"));
        xml.add(
                CONFIG + "/jms-service",
                "jms-host",
                Map.of("name", "default_JMS_host", "host", LOOPBACK, "port", "${JMS_PROVIDER_PORT}"));
        // The server creates its default connection factory together with a JMS service of its own.
        String factory = "jms/__defaultConnectionFactory";
        String pool = factory + "-Connection-Pool";
        xml.add(
                "//resources",
                "connector-connection-pool",
                Map.of(
                        "name",
                        pool,
                        "resource-adapter-name",
                        "jmsra",
                        "connection-definition-name",
                        "jakarta.jms.ConnectionFactory"));
        xml.add("//resources", "connector-resource", Map.of("jndi-name", factory, "pool-name", pool));
        xml.add("//servers/server", "resource-ref", Map.of("ref", factory));
    }

    private final class Running extends ServerProcess {
        private final Set<Path> deployed = new HashSet<>();

        Running(Command command) {
            super(command, httpPort, command.log());
        }

        @Override
        public boolean tryDeploy(Path archive) {
            try {
                run(
                        "deploy",
                        "--name=" + archive.getFileName(),
                        archive.toAbsolutePath().toString());
            } catch (IOException refused) {
                return false;
            }
            deployed.add(archive.getFileName());
            return true;
        }

        @Override
        public void undeploy(Path archive) throws IOException {
            if (deployed.remove(archive.getFileName())) {
                run("undeploy", archive.getFileName().toString());
            }
        }
    }
}
