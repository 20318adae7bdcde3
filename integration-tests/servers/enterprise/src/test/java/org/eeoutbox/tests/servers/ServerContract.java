package org.eeoutbox.tests.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.eeoutbox.jpa.EventRow;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.KafkaTopic;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Capture, delivery and the inbox, on one boot of a server with an empty database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ServerContract {
    static final Path WAR = Path.of("target/bank.war").toAbsolutePath();

    private static final HttpClient HTTP = Http.client();

    @AutoClose
    Backends backends;

    Path directory;

    private URI api;

    /** Starts the server with {@link #WAR} under /bank, and returns its address. */
    abstract URI start(Map<String, String> systemProperties) throws IOException;

    abstract Path log();

    @BeforeAll
    void boot(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temporary) throws IOException {
        directory = temporary;
        backends = new Backends();
        api = start(Map.of("mp.messaging.connector.smallrye-kafka.bootstrap.servers", backends.bootstrapServers()))
                .resolve("bank/api/");
    }

    @Test
    void anEventIsPersistedAsAnEntityWithTheBusinessRow() throws Exception {
        book("deposits", "entity", 1);

        await("an insert by the provider, see " + log())
                .atMost(Backends.TIMEOUT)
                .until(() -> Files.readString(log()).contains("InsertObjectQuery(" + EventRow.class.getName()));
        assertThat(Files.readAllLines(log())).noneMatch(line -> line.contains("OUTBOX-140"));
        assertThat(entries("request", "entity")).containsExactly(1);
        assertEffects("entity", List.of(1));
    }

    @Test
    void aRollbackLeavesNoRowNoEventAndNoGap() throws Exception {
        send("POST", "payments/deposits/rollback?amount=1&amount=-1", 409);
        book("deposits", "rollback", 2);

        assertEffects("rollback", List.of(2));
        assertThat(entries("request", "rollback")).containsExactly(2);
        assertSettled("rollback", List.of(1));
    }

    @Test
    void jpqlReadsAPendingEvent() throws Exception {
        await().atMost(Backends.TIMEOUT).until(() -> setAuditsPausedSince("now()"));
        Instant before = Instant.now();
        send("POST", "audits", 204);

        List<String> row = send("GET", "audits", 200).lines().toList();
        setAuditsPausedSince("NULL");

        assertThat(row).startsWith("audit.opened", "1", "{\"name\":\"yearly\"}");
        assertThat(Instant.parse(row.get(3))).isBetween(before, Instant.now());
    }

    /** Returns whether the relay has registered the channel. */
    private boolean setAuditsPausedSince(String sql) throws SQLException {
        return !backends.numbers(
                        "UPDATE outbox_channel SET paused_since = " + sql + " WHERE channel = 'audits' RETURNING 1")
                .isEmpty();
    }

    @Test
    void schemaGenerationEndsWithTheOutboxsOwnTables() throws Exception {
        book("deposits", "schema", 1, 2);

        assertSettled("schema", List.of(1, 2));
        // The entity does not map this column, so the table that the provider generates lacks it.
        assertThat(backends.numbers("SELECT count(*) FROM outbox_event WHERE position IS NULL"))
                .containsExactly(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"deposits", "transfers"})
    void eventsArriveInOrderLocallyAndThroughKafka(String channel) throws Exception {
        List<String> accounts = IntStream.range(0, 5).mapToObj(i -> channel + i).toList();
        // Small transactions persist entities, and large ones use SQL.
        for (int[] amounts : new int[][] {{1}, {2, 3}, {4, 5, 6, 7, 8, 9}, {10}}) {
            for (String account : accounts) {
                book(channel, account, amounts);
            }
        }

        List<Integer> all = IntStream.rangeClosed(1, 10).boxed().toList();
        for (String account : accounts) {
            assertEffects(account, all);
            assertSettled(account, all);
        }
    }

    @Test
    void theInboxSkipsADuplicateFromKafka() throws Exception {
        book("transfers", "duplicate", 1);
        backends.publishAgain(backends.awaitRecords("duplicate", 1).get(0));
        book("transfers", "duplicate", 2);

        assertThat(backends.awaitRecords("duplicate", 3))
                .extracting(KafkaTopic::text)
                .containsExactly(
                        "{\"account\":\"duplicate\",\"amount\":1}",
                        "{\"account\":\"duplicate\",\"amount\":1}",
                        "{\"account\":\"duplicate\",\"amount\":2}");
        assertEffects("duplicate", List.of(1, 2));
    }

    private void assertEffects(String account, List<Integer> amounts) throws SQLException {
        await("delivery, see " + log())
                .atMost(Backends.TIMEOUT)
                .until(() -> entries("effect", account).containsAll(amounts));
        assertThat(entries("effect", account)).isEqualTo(amounts);
    }

    private void assertSettled(String account, List<Integer> sequences) {
        String query = "SELECT sequence FROM outbox_published WHERE aggregateid = '" + account + "' ORDER BY position";
        await("settlement, see " + log())
                .atMost(Backends.TIMEOUT)
                .untilAsserted(() -> assertThat(backends.numbers(query)).isEqualTo(sequences));
    }

    private List<Integer> entries(String kind, String account) throws SQLException {
        return backends.numbers("SELECT amount FROM bank_entry WHERE kind = '" + kind + "' AND account = '" + account
                + "' ORDER BY id");
    }

    private void book(String channel, String account, int... amounts) throws IOException, InterruptedException {
        String query =
                IntStream.of(amounts).mapToObj(amount -> "amount=" + amount).collect(Collectors.joining("&"));
        send("POST", "payments/" + channel + "/" + account + "?" + query, 204);
    }

    private String send(String method, String path, int status) throws IOException, InterruptedException {
        HttpResponse<String> response = HTTP.send(
                HttpRequest.newBuilder(api.resolve(path))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .timeout(Backends.TIMEOUT)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode())
                .as("%s; see %s", response.body(), log())
                .isEqualTo(status);
        return response.body();
    }
}
