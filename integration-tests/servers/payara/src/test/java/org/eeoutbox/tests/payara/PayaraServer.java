package org.eeoutbox.tests.payara;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Loopback;
import org.eeoutbox.lab.MariaDb;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.PayaraMicroJar;
import org.eeoutbox.lab.Ports;
import org.eeoutbox.tests.Lab;
import org.eeoutbox.tests.Server;

/** Payara Micro, whose data sources are made by a file of commands that it runs before it boots. */
public final class PayaraServer implements Server {

    private static final Path LOG = Lab.temporaryFiles().resolveSibling("payara.log");

    /** For the service loader. */
    public PayaraServer() {}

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

    /** The server begins another after each megabyte, and this is always the newest. */
    @Override
    public Path log() {
        return LOG.resolveSibling(LOG.getFileName() + ".0");
    }

    @Override
    public Map<String, String> kafkaChannel() {
        return Map.of("connector", "smallrye-kafka");
    }

    /** Options are separated by blanks. */
    @Override
    public Map<String, String> adapterProperties(Lab lab) {
        return Map.of(
                "microJar",
                PayaraMicroJar.path().toString(),
                "cmdOptions",
                lab.jvmOptions() + " " + Loopback.H2_OPTION,
                "extraMicroOptions",
                String.join(
                        " ",
                        "--port " + Ports.choose(0),
                        "--nohazelcast",
                        "--disablephonehome",
                        "--logToFile " + LOG,
                        "--addlibs " + drivers(),
                        "--prebootcommandfile " + writeResources(lab.databaseServer(), lab.mariaDb())));
    }

    private static String drivers() {
        return Arrays.stream(DatabaseProduct.values())
                .map(product -> product.driverJar().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private Path writeResources(DatabaseServer database, MariaDb mariaDb) {
        String commands = Loopback.PAYARA_COMMAND
                + pool(database, dataSource(), 32)
                + pool(database, singleConnection(), 1)
                + pool(xa(), database.product().xaDataSourceClass(), "XADataSource", 16, login(database))
                + pool(mariaDb, mariaDb(), 32);
        try {
            return Files.writeString(Lab.temporaryFiles().resolve("resources.txt"), commands);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write the server's JDBC resources", e);
        }
    }

    private static String pool(DatabaseServer server, String jndiName, int size) {
        return pool(jndiName, server.product().dataSourceClass(), "DataSource", size, login(server));
    }

    /** In a property list a bare colon or equals sign separates. */
    private static String login(DatabaseServer server) {
        String url = server.jdbcUrl()
                + switch (server.product()) {
                    case POSTGRESQL -> "";
                    case MYSQL -> "?" + MySql.NO_CLIENT_CERTIFICATE;
                    case MARIADB -> "?sslMode=disable"; // From version 4, its driver requires TLS by default.
                };
        return "URL=" + url.replace(":", "\\:").replace("=", "\\=") + ":user=" + server.user() + ":password="
                + server.password();
    }

    private static String pool(String jndiName, String dataSource, String type, int size, String properties) {
        String pool = jndiName.replace('/', '-');
        return "create-jdbc-connection-pool --restype=javax.sql." + type + " --datasourceclassname=" + dataSource
                + " --steadypoolsize=1 --maxpoolsize=" + size + " --maxwait=" + (size == 1 ? 2_000 : 20_000)
                + " --property=" + properties + " " + pool + "\n"
                + "create-jdbc-resource --connectionpoolid=" + pool + " " + jndiName + "\n";
    }
}
