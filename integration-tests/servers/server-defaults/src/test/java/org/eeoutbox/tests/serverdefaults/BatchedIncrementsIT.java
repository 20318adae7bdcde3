package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.eeoutbox.lab.WildFly;
import org.eeoutbox.tests.serverdefaults.habits.Audits;
import org.eeoutbox.tests.serverdefaults.habits.Desk;
import org.eeoutbox.tests.serverdefaults.habits.Ticket;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lock modes and events in one transaction, on WildFly with Hibernate's JDBC batching. */
@NullMarked
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BatchedIncrementsIT {
    private static final String DATA_SOURCE = "java:/jdbc/habits";

    private final HttpClient client = Http.client();
    private DatabaseServer postgres;
    private Database database;
    private AppServer server;

    WildFly install(Path directory) throws IOException {
        return WildFly.in(directory);
    }

    @BeforeAll
    void start() throws IOException, SQLException {
        Path directory = Files.createTempDirectory(
                Path.of("target").toAbsolutePath(), getClass().getSimpleName());
        postgres = Postgres.builder().fsync(false).start();
        database = new Database(postgres, "habits");
        War war = War.create(directory.resolve("habits.war"))
                .withLibrariesOf(Path.of("target/libraries.war"), jar -> true)
                .withResource("META-INF/persistence.xml", Application.UNIT.formatted(DATA_SOURCE, ""))
                .withClass(Desk.class)
                .withClass(Audits.class)
                .withClass(Ticket.class);
        server = Servers.withJdbcBatching(install(directory))
                .dataSource(DATA_SOURCE, database.url(), postgres.user(), postgres.password())
                .deploy(war.path())
                .start();
    }

    @AfterAll
    void stop() {
        if (server != null) {
            server.close();
        }
        postgres.close();
    }

    /** Half of the clients edit the ticket, which locks its row before the counters of both aggregates. */
    @Test
    void forcedIncrementsDoNotDeadlock() {
        String ticket = open("shared");
        String lock = "OPTIMISTIC_FORCE_INCREMENT";
        List<String> responses = new ArrayList<>();
        for (int round = 0; round < 15; round++) {
            Stream.of(lock, "NONE", lock, "NONE", lock, "NONE")
                    .map(mode -> send("lock?id=" + ticket + "&lock=" + mode + aggregates(ticket, 2)))
                    .toList()
                    .forEach(response -> responses.add(response.join()));
        }
        long commits = responses.stream().filter("ok"::equals).count();

        assertThat(responses.stream().filter(each -> each.contains("deadlock")).count())
                .as("deadlocks in %d requests", responses.size())
                .isZero();
        assertThat(responses).allMatch(each -> each.equals("ok") || each.contains("Stale"));
        assertThat(database.rows("SELECT version FROM ticket WHERE id = '" + ticket + "'"))
                .containsExactly(Long.toString(commits));
    }

    /** Capture has separate paths for one aggregate, for several, and for more than four events. */
    @ParameterizedTest
    @CsvSource({
        "OPTIMISTIC_FORCE_INCREMENT, 1",
        "OPTIMISTIC_FORCE_INCREMENT, 2",
        "OPTIMISTIC_FORCE_INCREMENT, 5",
        "OPTIMISTIC, 2",
        "NONE, 2"
    })
    void aVersionConflictHasTheSameExceptionAsWithoutEvents(String lock, int events) {
        String ticket = open("contested-" + lock + events);
        String request = "lock?conflict=true&id=" + ticket + "&lock=" + lock;

        List<String> withoutEvents = exceptionClasses(send(request).join());
        List<String> withEvents =
                exceptionClasses(send(request + aggregates(ticket, events)).join());

        assertThat(withoutEvents).anyMatch(name -> name.contains("Stale"));
        assertThat(withEvents).isEqualTo(withoutEvents);
        assertThat(database.rows("SELECT aggregateid FROM outbox_aggregate WHERE aggregateid LIKE '" + ticket + "-%'"))
                .isEmpty();
    }

    private String open(String ticket) {
        send("open?id=" + ticket).join();
        return ticket;
    }

    private static String aggregates(String ticket, int count) {
        StringBuilder parameters = new StringBuilder();
        for (int i = 0; i < count; i++) {
            parameters.append("&aggregate=").append(ticket).append('-').append(i);
        }
        return parameters.toString();
    }

    private static List<String> exceptionClasses(String causes) {
        return causes.lines().map(line -> line.replaceFirst(":.*", "")).toList();
    }

    private CompletableFuture<String> send(String action) {
        HttpRequest request = HttpRequest.newBuilder(server.uri().resolve("habits/api/desk/" + action))
                .timeout(Duration.ofMinutes(3))
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        return client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).thenApply(HttpResponse::body);
    }
}
