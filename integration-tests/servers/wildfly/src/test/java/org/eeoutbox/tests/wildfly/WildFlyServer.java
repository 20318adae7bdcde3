package org.eeoutbox.tests.wildfly;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.EnumSet;
import java.util.Map;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Ports;
import org.eeoutbox.lab.WildFly;
import org.eeoutbox.tests.Lab;
import org.eeoutbox.tests.Server;

/** WildFly; its configuration is made once and reads what differs from run to run from system properties. */
public final class WildFlyServer implements Server {

    private final Path home = Path.of(System.getProperty("outbox.tests.server"));

    /** For the service loader. */
    public WildFlyServer() {}

    @Override
    public boolean interceptsDefaultMethodsOfEjbs() {
        return true;
    }

    @Override
    public String dataSource() {
        return "java:jboss/datasources/outbox-test";
    }

    @Override
    public String singleConnection() {
        return "java:jboss/datasources/outbox-single";
    }

    @Override
    public String xa() {
        return "java:jboss/datasources/outbox-xa";
    }

    @Override
    public String mariaDb() {
        return "java:jboss/datasources/outbox-mariadb";
    }

    @Override
    public Path log() {
        return home.resolveSibling("server.log");
    }

    @Override
    public Map<String, String> kafkaChannel() {
        return Map.of("connector", "smallrye-kafka", "acks", "all");
    }

    @Override
    public Map<String, String> adapterProperties(Lab lab) {
        configure();
        addAdapter();
        DatabaseServer database = lab.databaseServer();
        int managementPort = Ports.choose(0);
        return Map.of(
                "jbossHome",
                home.toString(),
                "managementPort",
                Integer.toString(managementPort),
                "javaVmArguments",
                String.join(
                        " ",
                        lab.jvmOptions(),
                        "-Djboss.management.http.port=" + managementPort,
                        "-Djboss.http.port=" + Ports.choose(0),
                        "-Djboss.https.port=" + Ports.choose(0),
                        "-Djboss.server.log.dir=" + home.getParent(),
                        "-Doutbox.tests.jdbc-url=" + database.jdbcUrl(),
                        "-Doutbox.tests.xa-class=" + database.product().xaDataSourceClass(),
                        "-Doutbox.tests.user=" + database.user(),
                        "-Doutbox.tests.password=" + database.password(),
                        "-Doutbox.tests.mariadb-url=" + lab.mariaDb().jdbcUrl(),
                        "-Doutbox.tests.mariadb-user=" + lab.mariaDb().user(),
                        "-Doutbox.tests.mariadb-password=" + lab.mariaDb().password()));
    }

    private void addAdapter() {
        try {
            Files.copy(
                    Lab.adapter(),
                    home.resolve("standalone/deployments/outbox-ra.rar"),
                    StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot give the server the resource adapter", e);
        }
    }

    private void configure() {
        try (InputStream script = WildFlyServer.class.getResourceAsStream("/outbox.cli")) {
            // The server would go on writing the last run's.
            Files.deleteIfExists(home.resolveSibling("server.log"));
            WildFly server = WildFly.at(home).cli(new String(script.readAllBytes(), StandardCharsets.UTF_8));
            EnumSet.allOf(DatabaseProduct.class).forEach(server::driver);
            server.saveAs("standalone-outbox.xml");
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot configure the server in " + home, e);
        }
    }
}
