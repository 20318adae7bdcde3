package org.eeoutbox.tests.liberty;

import static java.util.Map.entry;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.stream.Collectors;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.Ports;
import org.eeoutbox.tests.Lab;
import org.eeoutbox.tests.Server;

/** Open Liberty; its server.xml is always the same and reads what differs from run to run from bootstrap.properties. */
public final class LibertyServer implements Server {

    private static final Path HOME = Path.of(System.getProperty("outbox.tests.server"));
    private static final Path USER = HOME.resolveSibling("usr");

    private static final boolean MICROPROFILE_7 = "7".equals(System.getProperty("outbox.tests.microprofile"));

    private static final Path SERVER = USER.resolve("servers/outbox");

    /** Where server.xml looks for the application that follows the log. */
    static final Path LOG_WAR = SERVER.resolve("apps/log.war");

    /** For the service loader. */
    public LibertyServer() {}

    @Override
    public boolean interceptsBridgeMethodsOfEjbs() {
        return false;
    }

    @Override
    public String dataSource() {
        return "jdbc/outbox-test";
    }

    @Override
    public String singleConnection() {
        return "jdbc/outbox-single";
    }

    @Override
    public String xa() {
        return "jdbc/outbox-xa";
    }

    @Override
    public String mariaDb() {
        return "jdbc/outbox-mariadb";
    }

    @Override
    public Path log() {
        return SERVER.resolve("logs/messages.log");
    }

    @Override
    public Map<String, String> kafkaChannel() {
        return Map.of(
                "connector", "liberty-kafka",
                "bootstrap.servers", "${kafka.bootstrap.servers}",
                "max.block.ms", "5000");
    }

    @Override
    public Map<String, String> adapterProperties(Lab lab) {
        String port = Integer.toString(Ports.choose(0));
        try {
            write(Files.createDirectories(SERVER), port, lab);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot configure the server in " + SERVER, e);
        }
        return Map.of(
                "wlpHome", HOME.toString(),
                "usrDir", USER.toString(),
                "httpPort", port,
                "javaVmArguments", lab.jvmOptions());
    }

    private static void write(Path server, String port, Lab lab) throws IOException {
        try (InputStream in = LibertyServer.class.getResourceAsStream("/server.xml")) {
            Files.copy(in, server.resolve("server.xml"), StandardCopyOption.REPLACE_EXISTING);
        }
        // A run that was broken off may have left it.
        Files.deleteIfExists(LOG_WAR);
        Map<String, String> variables = Map.ofEntries(
                entry("http", port),
                entry("features", MICROPROFILE_7 ? "microProfile-7.1" : "mpFaultTolerance-4.0"),
                entry("adapter", Lab.adapter().toString()),
                entry("postgresql", Classpath.jar("org.postgresql.Driver").toString()),
                entry("h2", Classpath.jar("org.h2.Driver").toString()),
                entry("jdbc", lab.postgres().jdbcUrl()),
                entry("user", lab.postgres().user()),
                entry("password", lab.postgres().password()),
                entry("mariadb", Classpath.jar("org.mariadb.jdbc.Driver").toString()),
                entry("mariadb.url", lab.mariaDb().jdbcUrl()),
                entry("mariadb.user", lab.mariaDb().user()),
                entry("mariadb.password", lab.mariaDb().password()));
        Files.write(
                server.resolve("bootstrap.properties"),
                variables.entrySet().stream()
                        .map(variable -> "outbox.tests." + variable.getKey() + "=" + variable.getValue())
                        .collect(Collectors.toList()));
    }
}
