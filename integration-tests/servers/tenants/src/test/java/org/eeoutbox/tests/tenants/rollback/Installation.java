package org.eeoutbox.tests.tenants.rollback;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.eeoutbox.cli.Outboxctl;
import org.eeoutbox.examples.tenants.TenantContext;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.OutboxScripts;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.ReleasedJars;
import org.eeoutbox.lab.War;
import org.junit.platform.commons.support.ReflectionSupport;
import picocli.CommandLine;

/** A Payara Micro on which the {@link Shop} is deployed with the jars of any release, and its three databases. */
final class Installation implements AutoCloseable {

    static final String SHARED = "shop";
    static final List<String> DATABASES = List.of(SHARED, "globex", "sandbox");

    /** Owns the databases. It is no superuser, so row-level security applies to it. */
    private static final String USER = "shop";

    private static final Map<Integer, String> COMMITS = Map.of(3, "b98b54c4", 4, "281f6ca3");

    private static final String TABLES = """
            CREATE TABLE effect (number serial, note text, tenant text, release int, subject text);
            CREATE TABLE failure (note text, permanent boolean);
            """;

    private static final String UNIT = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="shop">
                <jta-data-source>jdbc/%s</jta-data-source>
                <mapping-file>META-INF/outbox-orm.xml</mapping-file>
                <properties><property name="eclipselink.session.customizer" value="%s"/></properties>
              </persistence-unit>
            </persistence>
            """;

    /** No test outlasts the attempts. */
    private static final String SETTINGS = """
            release=%d
            outbox.source=/shop
            outbox.attempts.max=1000
            outbox.attempts.min-delay=500ms
            outbox.attempts.max-delay=1s
            outbox.relay.idle-poll=1s
            outbox.consumer.orders.on-failure=%s
            outbox.inbox.billing.order=reject
            outbox.inbox.tracking.order=reject
            """;

    private final Postgres postgres = Postgres.builder().fsync(false).start();
    private final HttpClient client = Http.client();
    private final List<Path> deployed = new ArrayList<>();
    private final Path directory;
    private final PayaraMicro server;
    private int deployments;

    Installation(Path directory) throws SQLException {
        this.directory = directory;
        PayaraMicroBuilder builder = PayaraMicro.builder()
                .quickStart()
                .directory(directory.resolve("payara"))
                .autodeploy()
                .library(postgres.product().driverJar());
        try (Connection connection = postgres.dataSource().getConnection();
                Statement sql = connection.createStatement()) {
            sql.execute("CREATE USER %1$s PASSWORD '%1$s'".formatted(USER));
            for (String database : DATABASES) {
                sql.execute("CREATE DATABASE " + database + " OWNER " + USER);
                builder.jdbcResource(JdbcResource.of("jdbc/" + database, postgres)
                        .with("URL", url(database))
                        .with("user", USER)
                        .with("password", USER));
            }
        }
        server = builder.start();
        for (String database : DATABASES) {
            sql(database, TABLES);
            OutboxScripts.of("postgresql").forEach(script -> sql(database, script));
        }
        sql(SHARED, "CREATE TABLE tenant (name text, retired boolean, derived_from text)");
    }

    /** Adds a deployment, whose default store is that database. Requests go to the latest one. */
    void deploy(int release, String database) throws IOException {
        boolean released = COMMITS.containsKey(release);
        War war = War.create(directory.resolve("shop" + ++deployments + ".war"))
                .withLibrariesOf(
                        Path.of("target/libraries.war"),
                        jar -> !jar.matches(".*(kafka|lz4|snappy|zstd|slf4j).*")
                                && !(released && jar.matches("outbox-(api|jpa|ejb-relay|hibernate)-\\d.*")))
                .withClass(Shop.class)
                .withClass(Routing.class)
                .withClass(TenantContext.class)
                .withResource("META-INF/persistence.xml", UNIT.formatted(database, Routing.class.getName()))
                .withResource(
                        "META-INF/microprofile-config.properties",
                        SETTINGS.formatted(release, release == 3 ? "quarantine" : "park"));
        if (release > 3) {
            war.withClass(Catalogue.class);
        }
        if (released) {
            for (String module : List.of("api", "jpa", "ejb-relay")) {
                war.withLibrary(ReleasedJars.of(COMMITS.get(release), module));
            }
        }
        server.deploy(war.path());
        deployed.add(war.path());
    }

    void stopAllNodes() throws IOException {
        while (!deployed.isEmpty()) {
            server.undeploy(deployed.remove(0));
        }
    }

    /** Returns the number of events that {@link Shop#act} has fired or cancelled. */
    int act(String tenant, String action, int id, String note) {
        URI uri = server.uri()
                .resolve("shop%d/act?tenant=%s&action=%s&id=%d&note=%s"
                        .formatted(deployments, tenant, action, id, note));
        HttpRequest request = HttpRequest.newBuilder(uri)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        HttpResponse<String> response =
                client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return Integer.parseInt(response.body());
    }

    /** Runs a command line that must succeed. The manual's example host stands for this server. */
    String outboxctl(String database, String line) {
        String host = "postgres://%1$s:%1$s@127.0.0.1:%2$d/".formatted(USER, postgres.port());
        String arguments = line.contains(" --url ")
                ? line.replace("postgres://operator@db.example.com/", host)
                : line + " --url " + host + database;
        StringWriter output = new StringWriter();
        int exitCode = commandLine()
                .setOut(new PrintWriter(output, true))
                .setErr(new PrintWriter(output, true))
                .execute(arguments.substring("outboxctl ".length()).split(" ", -1));
        assertThat(exitCode).as("%s: %s", line, output).isZero();
        return output.toString();
    }

    /** A JVM for each command would take a third of the test's time. */
    private static CommandLine commandLine() {
        return (CommandLine) ReflectionSupport.invokeMethod(
                ReflectionSupport.findMethod(Outboxctl.class, "commandLine", Map.class)
                        .orElseThrow(),
                null,
                Map.of());
    }

    /** Returns the first column of the result, if there is one. */
    List<String> sql(String database, String text) {
        try (Connection connection = DriverManager.getConnection(url(database), USER, USER);
                Statement statement = connection.createStatement()) {
            List<String> values = new ArrayList<>();
            if (statement.execute(text)) {
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
            return values;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The results of all databases, each value after its database's name. */
    List<String> everywhere(String text) {
        return DATABASES.stream()
                .flatMap(database -> sql(database, text).stream().map(value -> database + ": " + value))
                .toList();
    }

    private String url(String database) {
        return "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/" + database;
    }

    @Override
    public void close() {
        server.close();
        postgres.close();
    }
}
