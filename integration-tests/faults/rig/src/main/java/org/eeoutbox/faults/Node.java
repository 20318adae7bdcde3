package org.eeoutbox.faults;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.eeoutbox.lab.Ports;
import org.eeoutbox.lab.TcpProxy;

/** One server with the application, and its ways to the database and the broker. Used by one thread at a time. */
final class Node implements AutoCloseable {

    private static final Duration BOOT = Duration.ofMinutes(10);
    private static final int BOOTS = 5;

    private final int number;
    private final Path directory;
    private final int port = Ports.choose(0);
    private final DatabaseProduct product;
    private final JdbcResource resource;
    private final TcpProxy database;
    private final TcpProxy broker;
    private final HttpClient http = Http.client();
    private Application application;
    private Map<String, String> messaging = Map.of();
    private boolean killed;
    private PayaraMicro server;

    Node(
            int number,
            Path directory,
            Application application,
            DatabaseServer databaseServer,
            TcpProxy database,
            TcpProxy broker) {
        this.number = number;
        this.directory = directory;
        this.application = application;
        this.database = database;
        this.broker = broker;
        this.product = databaseServer.product();
        this.resource = throughProxy(JdbcResource.of("jdbc/ledger", databaseServer))
                .with("user", Accounts.NODE)
                .with("password", Accounts.PASSWORD)
                .validating();
    }

    /** Without a timeout of the driver a thread waits for ever on a connection that is half open. */
    private JdbcResource throughProxy(JdbcResource direct) {
        String timeouts = "?socketTimeout=10000&connectTimeout=5000";
        return switch (product) {
            case POSTGRESQL ->
                direct.with("URL", url()).with("socketTimeout", "10").with("connectTimeout", "5");
            case MARIADB -> direct.with("URL", url() + timeouts);
            case MYSQL -> direct.with("URL", url() + timeouts + "&" + MySql.NO_CLIENT_CERTIFICATE);
        };
    }

    private String url() {
        return product.jdbcUrl(database.port());
    }

    /** Starts the process and returns at once. */
    void start(Map<String, String> properties) {
        messaging = properties;
        killed = false;
        PayaraMicroBuilder builder = PayaraMicro.builder()
                .directory(directory)
                .port(port)
                .jvmArgument("-Xmx300m")
                .quickStart()
                .library(product.driverJar())
                .jdbcResource(resource);
        messaging.forEach(builder::systemProperty);
        application
                .adapter()
                .ifPresent(adapter -> builder.deploy(adapter)
                        .systemProperty("outbox.cdc.url", url())
                        .systemProperty("outbox.cdc.user", "postgres"));
        server = builder.deploy(application.war(), "/").start();
    }

    /** Waits for the application. A boot that other faults have spoilt is tried again, as whoever runs servers would. */
    void awaitReady() {
        for (int boot = 1; ; boot++) {
            try {
                boolean[] deployed = {false};
                server.awaitReady(postings(), BOOT, line -> mindTheApplication(line, deployed));
                return;
            } catch (IllegalStateException e) {
                if (boot == BOOTS) {
                    throw e;
                }
                server.kill();
                server.start();
            }
        }
    }

    /** Payara Micro goes on without an application that could not be deployed, as when the database did not answer. */
    private void mindTheApplication(String line, boolean[] deployed) {
        deployed[0] |= line.contains("was successfully deployed");
        if (!deployed[0] && line.contains("Payara Micro ") && line.contains(" ready in ")) {
            throw new IllegalStateException(
                    "Node " + number + " failed to deploy the application; see " + server.log());
        }
    }

    /** SIGKILL, and the same server again. */
    void crash(Saboteur.Killer killer) throws InterruptedException {
        killer.kill(server::kill);
        server.start();
        awaitReady();
    }

    /** Stopped as an orchestrator would, and the same server again. */
    void restart() {
        server.stop();
        server.start();
        awaitReady();
    }

    /** SIGKILL, and no server until it changes. */
    void kill() {
        killed = true;
        server.kill();
    }

    /** Stopped in good order, if it runs, and the same server with another application. */
    void change(Application next) {
        server.stop();
        application = next;
        start(messaging);
        awaitReady();
    }

    void freeze() {
        server.freeze();
    }

    void thaw() {
        server.thaw();
    }

    URI postings() {
        return server.uri().resolve("api/postings");
    }

    TcpProxy database() {
        return database;
    }

    TcpProxy broker() {
        return broker;
    }

    int number() {
        return number;
    }

    Path log() {
        return server.log();
    }

    /** Whether the application works on no request; it has to say so, unless its server was killed for good. */
    boolean isIdle() throws InterruptedException {
        return killed || ask(postings()).equals("0 running");
    }

    /** What the server's health checks tell, as JSON; empty if it does not answer. */
    String health() throws InterruptedException {
        return ask(server.uri().resolve("health"));
    }

    /** How many bytes of the heap are in use after a collection; empty if the server does not answer. */
    OptionalLong heap() throws InterruptedException {
        String answer = ask(server.uri().resolve("api/postings/heap"));
        return answer.matches("\\d+") ? OptionalLong.of(Long.parseLong(answer)) : OptionalLong.empty();
    }

    private String ask(URI address) throws InterruptedException {
        try {
            HttpRequest request = HttpRequest.newBuilder(address)
                    .timeout(Duration.ofSeconds(5))
                    .build();
            return http.send(request, BodyHandlers.ofString()).body();
        } catch (IOException e) {
            return "";
        }
    }

    @Override
    public void close() {
        if (server != null && server.isAlive()) {
            // A frozen one would not hear that it has to stop.
            server.thaw();
            server.close();
        }
    }
}
