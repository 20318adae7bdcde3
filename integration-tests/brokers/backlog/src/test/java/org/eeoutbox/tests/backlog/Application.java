package org.eeoutbox.tests.backlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.awaitility.core.ConditionFactory;
import org.eeoutbox.internal.operations.DiagnosedOverview;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Http;
import org.eeoutbox.operations.Intent;
import org.jspecify.annotations.Nullable;

/** Deploys the application, drives it as its users and its operator do, and reads its database. */
final class Application implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final Intent INTENT = Intent.because("test");

    private final HttpClient http = Http.client();
    private final AppServer server;
    private final BacklogWar war;
    private final Path directory;
    private final DataSource source;
    private final Connection connection;
    private final Sql sql;
    private @Nullable Path deployed;

    Application(AppServer server, BacklogWar war, Path directory, DataSource source) throws SQLException {
        this.server = server;
        this.war = war;
        this.directory = directory;
        this.source = source;
        connection = source.getConnection();
        sql = Sql.verbatim(connection);
        sql.execute("CREATE TABLE effect (id bigserial, backlog text, aggregate int, number int,"
                + " written_at timestamptz DEFAULT clock_timestamp())");
    }

    /** Replaces the running deployment, if there is one. Unless it receives, what it publishes waits in the broker. */
    void deploy(boolean receives) throws IOException {
        if (deployed != null) {
            server.undeploy(deployed);
        }
        deployed = war.build(directory, receives);
        server.deploy(deployed);
    }

    static ConditionFactory eventually() {
        return await().pollInterval(Duration.ofMillis(200)).atMost(TIMEOUT);
    }

    /** Appends a number of events to each of a backlog's aggregates, one round of all aggregates after another. */
    void append(String channel, String backlog, int steps, int padding) throws IOException, InterruptedException {
        for (int number = 1; number <= steps; number++) {
            call("append/" + channel + "/" + backlog + "/" + number + "/" + padding);
        }
    }

    String call(String command) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(server.uri().resolve("backlog/" + command))
                .timeout(TIMEOUT)
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as("%s", response.body()).isEqualTo(200);
        return response.body();
    }

    /** How many deliveries the inbox of the broker's consumer has skipped in this deployment. */
    int repeats() throws IOException, InterruptedException {
        return Integer.parseInt(call("repeats"));
    }

    void pause(String channel) {
        database().as("test").pause(channel, INTENT);
    }

    void resume(String channel) {
        database().as("test").resume(channel, INTENT);
    }

    /** What {@code outboxctl status} says of the broker's channel. */
    String status() {
        return DiagnosedOverview.read(database().inspectAs("test"), Map.of()).rows().stream()
                .filter(row -> row.status().name().equals("broker"))
                .map(row -> row.status().reason())
                .findFirst()
                .orElseThrow();
    }

    private OperationsDatabase database() {
        return new OperationsDatabase(source, new Schema(source, Schema.Mode.VALIDATE, TableNames.DEFAULT));
    }

    /** From a backlog's first effect to its latest. */
    double effectsPerSecond(String backlog) throws SQLException {
        String query = "SELECT COUNT(*) / EXTRACT(epoch FROM MAX(written_at) - MIN(written_at)) FROM effect"
                + " WHERE backlog = ?";
        return Double.parseDouble(sql.strings(query, backlog).get(0));
    }

    int effects(String backlog) throws SQLException {
        return count("effect WHERE backlog = '" + backlog + "'");
    }

    /** For each aggregate, its events' numbers in the order of their effects, such as {@code 1,2,3}. */
    List<String> effectsByAggregate(String backlog) throws SQLException {
        return sql.strings(
                "SELECT string_agg(number::text, ',' ORDER BY id) FROM effect WHERE backlog = ?"
                        + " GROUP BY aggregate ORDER BY aggregate",
                backlog);
    }

    /** The events that are not published yet, and the parked ones. */
    int pending() throws SQLException {
        return count("(SELECT id FROM outbox_event UNION ALL SELECT id FROM outbox_waiting) pending");
    }

    int count(String from) throws SQLException {
        return Integer.parseInt(sql.strings("SELECT COUNT(*) FROM " + from).get(0));
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
