package org.eeoutbox.tests.production;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.Postgres;

/** The test application's database, read directly, and its HTTP API. */
record Shop(String jdbcUrl) {

    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final HttpClient HTTP = Http.client();

    /** Creates a database with the application's own tables. */
    static Shop create(Postgres server, String database) throws SQLException {
        new Shop(server.jdbcUrl()).execute("CREATE DATABASE " + database);
        Shop shop = new Shop("jdbc:postgresql://127.0.0.1:" + server.port() + "/" + database);
        shop.execute("""
CREATE TABLE orders (id int PRIMARY KEY, version int);
CREATE TABLE effect (id bigserial, order_id int, version int, node text DEFAULT current_setting('application_name'))""");
        return shop;
    }

    static ConditionFactory eventually() {
        return await().pollInterval(Duration.ofMillis(250)).atMost(TIMEOUT);
    }

    /** Changes the first orders in one transaction, and returns the HTTP status. */
    static int change(URI application, int orders) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(application.resolve("api/orders?count=" + orders))
                        .POST(HttpRequest.BodyPublishers.noBody()))
                .statusCode();
    }

    static String report(URI application) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(application.resolve("api/report"))).body();
    }

    static String console(URI application) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(application.resolve("outbox-console/"))
                        .header(
                                "Authorization",
                                "Basic " + Base64.getEncoder().encodeToString("admin:admin".getBytes(UTF_8))))
                .body();
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return HTTP.send(request.timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Unlike Files.readString, this accepts a character that is only half written. */
    static String read(Path log) throws IOException {
        return new String(Files.readAllBytes(log), UTF_8);
    }

    /** Every committed change has had one effect, in its order's sequence, and nothing else has had one. */
    void awaitEffects() throws SQLException {
        List<String> committed =
                column("SELECT id || ':' || array(SELECT generate_series(1, version))::text FROM orders ORDER BY id");
        assertThat(committed).isNotEmpty();
        eventually()
                .untilAsserted(() -> assertThat(
                                column(
                                        "SELECT order_id || ':' || array_agg(version ORDER BY id)::text FROM effect GROUP BY order_id ORDER BY order_id"))
                        .isEqualTo(committed));
        eventually().until(() -> count("outbox_event") + count("outbox_waiting") == 0);
        assertThat(count("outbox_quarantine")).isZero();
    }

    int count(String from) throws SQLException {
        return Integer.parseInt(column("SELECT COUNT(*) FROM " + from).get(0));
    }

    List<String> column(String query) throws SQLException {
        try (Connection connection = connect()) {
            return Sql.verbatim(connection).strings(query);
        }
    }

    void execute(String statements) throws SQLException {
        try (Connection connection = connect()) {
            Sql.verbatim(connection).execute(statements);
        }
    }

    Connection connect() throws SQLException {
        return DriverManager.getConnection(jdbcUrl, "postgres", "postgres");
    }
}
