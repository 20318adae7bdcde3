package org.eeoutbox.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.eeoutbox.cli.ShopDatabase.APPLICATION;
import static org.eeoutbox.cli.ShopDatabase.OPERATOR;
import static org.eeoutbox.cli.ShopDatabase.OWNER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.stream.Stream;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.eeoutbox.internal.report.ConsumerReport;
import org.eeoutbox.internal.report.NodeReport;
import org.eeoutbox.internal.report.Reception;
import org.eeoutbox.internal.report.ReportWriter;
import org.eeoutbox.jpa.retention.ReadEvents;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.presence.JdbcReportWriter;
import org.eeoutbox.spi.AesGcmProtector;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

/** Each test stages the incident under one heading of the runbook, and must run all its commands in the page's order. The channel
 * goes to a broker; ConsumerRunbookIT runs the same commands with consumers and parked events. */
class RunbookIT {

    private static ShopDatabase database;

    private final Queue<String> commands = new ArrayDeque<>();
    private final Map<String, Object> placeholders = new HashMap<>();
    private final PGSimpleDataSource pool = database.source(APPLICATION);
    private final ShopNode shop = new ShopNode(pool);

    @BeforeAll
    static void start() throws IOException, SQLException {
        database = new ShopDatabase();
    }

    @AfterAll
    static void stop() {
        database.close();
    }

    @BeforeEach
    void openTheSection(TestInfo test) throws IOException, SQLException {
        commands.addAll(RunbookPage.commandsByHeading().getOrDefault(test.getDisplayName(), List.of()));
        database.install("schema", "print");
    }

    @AfterEach
    void everyCommandHasRun() {
        assertThat(commands).as("commands that the test did not run").isEmpty();
    }

    @Test
    void everySectionWithCommandsHasATest() throws IOException {
        Map<String, List<String>> sections = RunbookPage.commandsByHeading();
        // ConsumerRestoreIT runs these commands, which need a broker and a server.
        sections.remove("Restore of a consumer's database");

        assertThat(Stream.of(RunbookIT.class.getDeclaredMethods())
                        .flatMap(method -> Stream.ofNullable(method.getAnnotation(DisplayName.class)))
                        .map(DisplayName::value))
                .containsExactlyInAnyOrderElementsOf(sections.keySet());
    }

    @Test
    @DisplayName("Runbook")
    void theFirstCommandsReportAMissingRelay() throws SQLException {
        shop.fire("1", "{}");

        assertThat(run("status")).containsPattern("orders +unserved");
        assertThat(run(OPERATOR, "doctor", 1)).contains("orders");
    }

    /** StatusAdviceIT has this incident and the next two with real nodes. */
    @Test
    @DisplayName("No node runs a consumer")
    void aStoppedConsumerIsNamedWithItsLastNode() {
        report("1@old", "kafka:orders", Reception.RECEIVING).stopped();

        assertThat(run("status")).containsPattern("billing +unserved .* 1@old, stopped");
        assertThat(run("nodes")).containsPattern("1@old +stopped");
        report("2@new", "kafka:orders", Reception.RECEIVING);
        assertThat(run("nodes")).containsSubsequence("2@new", "running", "runs billing on orders: receiving");
    }

    @Test
    @DisplayName("Nodes publish to different destinations")
    void bothDestinationsAreNamed() throws SQLException {
        shop.drain();
        report("1@server", "kafka:orders", Reception.RECEIVING);
        ReportWriter laptop = report("2@laptop", "local", Reception.LOCAL);

        assertThat(run("nodes")).contains("publishes orders to kafka:orders", "publishes orders to local");
        assertThat(run("status")).contains("kafka:orders on 1@server, local on 2@laptop");
        laptop.stopped();
        assertThat(run("nodes")).containsOnlyOnce("publishes");
    }

    @Test
    @DisplayName("A consumer receives nothing")
    void theNodeThatDoesNotReceiveIsNamed() {
        report("1@sound", "kafka:orders", Reception.RECEIVING);
        report("2@cut-off", "kafka:orders", Reception.NOT_RECEIVING);

        assertThat(run("status")).contains("The node 2@cut-off does not receive");
    }

    private ReportWriter report(String node, String destination, Reception reception) {
        var intake = new ConsumerReport.Intake(reception, null, Duration.ZERO, Duration.ZERO);
        var billing = new ConsumerReport("orders", "billing", intake, ConsumerReport.Calls.NONE, null);
        Schema schema = new Schema(pool, Schema.Mode.VALIDATE, TableNames.DEFAULT);
        ReportWriter writer = new JdbcReportWriter(schema.runner(pool), System::nanoTime);
        writer.write(
                new NodeReport(UUID.randomUUID(), node, Map.of("orders", destination), List.of(billing), Map.of()));
        return writer;
    }

    /** The console's IncidentIT has the same incident with real consumers. */
    @Test
    @DisplayName("What happened to order 42?")
    void anAggregateIsFoundAndOneConsumerIsAskedAgain() throws SQLException {
        UUID processed = shop.fire("42", "{}");
        shop.fire("42", "{}");
        shop.drain();
        database.sql("INSERT INTO outbox_inbox (consumer, event_id) VALUES ('billing', '" + processed + "');"
                + " INSERT INTO outbox_consumer (channel, consumer, idempotent, seen_at)"
                + " VALUES ('orders', 'billing', TRUE, now())");
        placeholders.put("ID", processed);

        assertThat(run("inspect")).containsSubsequence("#2", "billing: unknown", "#1", "billing: processed");
        run("reprocess");
        assertThat(database.sql("SELECT channel FROM outbox_waiting")).isEmpty();
        run("reprocess");
        assertThat(database.sql("SELECT channel FROM outbox_waiting")).containsExactly("orders@billing");
        assertThat(run("show")).contains(processed.toString());
        assertThat(run("inspect")).contains("billing, reprocessing", "OPS-19");
    }

    @Test
    @DisplayName("Backlog")
    void aForgottenPauseIsFoundAndEnded() throws SQLException {
        shop.drain();
        database.asOwner("pause", "orders", "--reason", "broker maintenance");
        UUID first = shop.fire("1", "{}");
        UUID second = shop.fire("1", "{}");
        shop.drain();

        assertThat(run("find")).contains(first.toString(), second.toString());
        assertThat(run("status")).contains("broker maintenance");
        run("resume");
        shop.drain();

        assertThat(shop.published()).containsExactly(first, second);
        statusShowsNothingUnpublished();
    }

    @Test
    @DisplayName("Poison event")
    void aRepairedEventIsFollowedByItsSuccessor(@TempDir Path directory) throws IOException, SQLException {
        leaveOutTheConsumer();
        shop.maxBytes = 5;
        UUID poison = shop.fire("1", "[1,2,3]");
        UUID successor = shop.fire("1", "{}");
        UUID another = shop.fire("2", "[4,5,6]");
        shop.drain();
        Path file = directory.resolve("event.json");
        placeholders.putAll(Map.of("ID", poison, "event.json", file));

        assertThat(run("find")).contains(poison.toString(), another.toString());
        assertThat(run("find")).contains(successor.toString());
        assertThat(run("show")).contains("Record too large");
        Files.writeString(file, Files.readString(file).replace(",2,3", ""));
        run("repair");
        run("retry");
        shop.drain();
        assertThat(shop.published()).containsExactly(poison, successor);
        assertThat(payloads()).containsExactly("[1]", "{}");

        shop.maxBytes = 100;
        run("retry");
        shop.drain();
        assertThat(shop.published()).containsExactly(poison, successor, another);
        statusShowsNothingUnpublished();
    }

    @Test
    @DisplayName("A bug has fired wrong events")
    void wrongEventsAreDiscardedDuringAPause() throws SQLException {
        shop.drain();
        run("pause");
        database.sql(
                "INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type, schema_version, sequence,"
                        + " content_type, occurred_at) SELECT 'orders', 0, gen_random_uuid(), 'order', n, 'order.wrong', 1, 1,"
                        + " 'text/plain', now() FROM generate_series(1, 500) n;"
                        + " INSERT INTO outbox_aggregate (channel, aggregatetype, aggregateid, last_sequence) VALUES ('orders', 'order', '1', 1)");
        UUID successor = shop.fire("1", "{}");
        Answer withoutOption = discard("--channel orders --type order.wrong --yes");
        assertThat(withoutOption.out()).contains("Nothing done: 0 of 0");
        assertThat(withoutOption.err()).contains("add --include-unpublished");

        String preview = run("discard");
        assertThat(preview).contains("Would be done: 500 of 500", "500 pending", "500 of 500 so far", "all consumers");
        placeholders.put("TIME", preview.replaceAll("(?s).*--until (\\S+).*", "$1"));
        UUID newer = shop.fire("1", "{}");
        database.sql("UPDATE outbox_event SET type = 'order.wrong' WHERE id = '" + newer + "'");
        assertThat(run("discard")).contains("Done: 500 of 500");
        run("resume");
        shop.drain();

        assertThat(shop.published()).containsExactly(successor, newer);
        assertThat(shop.topic.get(0).previousSequence()).hasValue(0);
        statusShowsNothingUnpublished();
    }

    @Test
    void anUnboundedSelectionIsRejected() throws SQLException {
        shop.drain();
        UUID event = shop.fire("1", "{}");

        assertThat(discard("--include-unpublished --yes --channel orders").err())
                .contains("needs --until");
        assertThat(discard("--include-unpublished --yes --all").err()).contains("instead of --all");
        assertThat(discard("--include-unpublished --yes " + event).err()).contains("takes no IDs");
        assertThat(database.outboxctl(OPERATOR, "retry", "--reason=r").exitCode())
                .isEqualTo(2);
        assertThat(database.sql("SELECT id FROM outbox_event")).hasSize(1);
    }

    private static Answer discard(String options) {
        return database.outboxctl(OPERATOR, ("discard --reason r " + options).split(" ", -1));
    }

    /** PauseContract has a pause with real consumers. */
    @Test
    @DisplayName("A consumer's service is down")
    void aConsumerIsPausedAndGetsItsQuarantinedEventsAfterwards() throws SQLException {
        shop.maxBytes = 1;
        UUID failed = shop.fire("1", "{}");
        shop.drain();
        shop.requestedWait = Duration.ofHours(1);
        UUID waiting = shop.fire("2", "{}");
        shop.drain();
        shop.requestedWait = Duration.ZERO;
        database.sql("UPDATE outbox_waiting SET failed_consumer = 'billing'");
        database.sql("UPDATE outbox_quarantine SET failed_consumer = 'billing';"
                + " INSERT INTO outbox_subscription (channel, consumer, is_local, parks, seen_at)"
                + " VALUES ('orders', 'billing', TRUE, FALSE, now())");
        String paused = "SELECT consumer FROM outbox_subscription WHERE paused_since IS NOT NULL";

        assertThat(run("status")).contains("1 event is quarantined");
        run("pause");
        assertThat(database.sql(paused)).containsExactly("billing");
        shop.maxBytes = 100;
        run("resume");
        assertThat(database.sql(paused)).isEmpty();
        run("retry");
        shop.drain();

        assertThat(shop.published()).containsExactlyInAnyOrder(waiting, failed);
        statusShowsNothingUnpublished();
    }

    @Test
    void doctorPassesWhileABrokersConsumerIsPaused() throws SQLException {
        database.sql("INSERT INTO outbox_subscription (channel, consumer, is_local, parks, seen_at)"
                + " VALUES ('payments', 'billing', FALSE, FALSE, now())");
        database.asOwner("pause", "payments", "--consumer", "billing", "--reason", "maintenance");

        Answer doctor = database.outboxctl(OPERATOR, "doctor");

        assertThat(doctor.out()).containsPattern("advice +unread: .*maintenance");
        assertThat(doctor.exitCode()).as(doctor.out()).isZero();
    }

    @Test
    @DisplayName("A consumer is stopped")
    void theStatusHasWhatTheNodeHasStoredWithItsReservation() throws SQLException {
        String report = "The consumer is stopped by 10 calls that do not return.";
        shop.requestedWait = Duration.ofHours(1);
        shop.fire("4711", "{}");
        shop.drain();
        database.sql("UPDATE outbox_waiting SET reason = 'running', error_kind = 'running', error = '" + report
                + "', occurred_at = now() - interval '10 minutes'");

        assertThat(run("status")).containsIgnoringWhitespaces(report);
    }

    @Test
    @DisplayName("A consumer keeps asking to wait")
    void aRetryEndsARequestedWait() throws SQLException {
        leaveOutTheConsumer();
        shop.requestedWait = Duration.ofHours(1);
        UUID waiting = shop.fire("4711", "{}");
        UUID successor = shop.fire("4711", "{}");
        shop.drain();

        assertThat(run("find")).containsPattern(waiting + ".*retry-after");
        assertThat(shop.published()).isEmpty();

        shop.requestedWait = Duration.ZERO;
        placeholders.put("ID", waiting);
        run("retry");
        shop.drain();

        assertThat(shop.published()).containsExactly(waiting, successor);
    }

    @Test
    @DisplayName("Records lost to retention")
    void aReplayFillsTheTopicAgain() throws SQLException {
        UUID deleted = shop.fire("1", "{}");
        UUID kept = shop.fire("1", "{}");
        shop.drain();
        shop.topic.remove(0);

        run("replay");
        shop.drain();

        assertThat(shop.published()).containsExactly(kept, deleted, kept);
    }

    @Test
    @DisplayName("Outage")
    void aBrokerThatReturnsEmptyGetsEveryEvent() throws SQLException {
        UUID lost = shop.fire("1", "{}");
        shop.drain();
        shop.brokerAvailable = false;
        shop.topic.clear();
        UUID delayed = shop.fire("1", "{}");
        shop.relayUntil(() -> !shop.outages.isEmpty());

        assertThat(run("find")).contains(delayed.toString()).doesNotContain(lost.toString());
        shop.brokerAvailable = true;
        shop.drain();
        run("replay");
        shop.drain();

        assertThat(shop.published()).containsExactly(delayed, lost, delayed);
        statusShowsNothingUnpublished();
    }

    /** FullDiskIT fills the disk itself. */
    @Test
    @DisplayName("Full disk")
    void theSlotThatKeepsTheWalIsFound() throws SQLException {
        database.sql("SELECT pg_create_logical_replication_slot('forgotten', 'pgoutput')");
        UUID delayed = shop.fire("1", "{}");

        assertThat(run(OPERATOR, "doctor", 1)).contains("'forgotten' has no reader");
        database.sql("SELECT pg_drop_replication_slot('forgotten')");
        shop.drain();

        assertThat(shop.published()).containsExactly(delayed);
        statusShowsNothingUnpublished();
    }

    @Test
    @DisplayName("Expired or leaked credentials")
    void onlyTheNewPasswordWorks() throws SQLException {
        UUID exposed = shop.fire("1", "{}");
        shop.drain();
        UUID delayed = shop.fire("1", "{}");
        try (Connection oldSession = pool.getConnection()) {
            database.sql("ALTER ROLE shop VALID UNTIL '2000-01-01'");
            shop.relayUntil(() -> !shop.outages.isEmpty());

            assertThat(run("find")).contains(exposed.toString()).doesNotContain(delayed.toString());
            sql("ALTER ROLE");
            assertThat(oldSession.isValid(0)).isTrue();
            sql("SELECT pg_terminate_backend");
            await().atMost(Duration.ofMinutes(1)).until(() -> !oldSession.isValid(0));
        }
        assertThatThrownBy(pool::getConnection)
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("28P01"));
        pool.setPassword("new-password");
        shop.drain();

        assertThat(shop.published()).containsExactly(exposed, delayed);
        statusShowsNothingUnpublished();
    }

    @Test
    @DisplayName("Key rotation")
    void theQueryNamesTheKeysOfEveryState() throws SQLException {
        String old = key("old", 'A');
        String appended = old + "," + key("new", 'B');
        String promoted = key("new", 'B') + "," + old;
        shop.fireEncrypted("1", appended);
        shop.drain();
        shop.maxBytes = 0;
        shop.fireEncrypted("2", key("quarantined", 'C'));
        shop.fireEncrypted("2", key("waiting", 'D'));
        shop.fire("2", "{}");
        shop.drain();
        shop.fireEncrypted("1", promoted);

        assertThat(sql("SELECT")).containsExactlyInAnyOrder("old", "new", "quarantined", "waiting");

        shop.maxBytes = 100;
        shop.drain();
        for (String keys : List.of(appended, promoted)) {
            assertThat(shop.topic)
                    .map(event -> AesGcmProtector.withKeys(keys)
                            .reveal(event.message().payload().orElseThrow()))
                    .map(clear -> new String(clear, UTF_8))
                    .containsExactly("{}", "{}");
        }
    }

    @Test
    @DisplayName("A secret in a payload")
    void theSecretIsNeitherKeptNorPublishedAgain(@TempDir Path directory) throws IOException, SQLException {
        UUID leaked = shop.fire("1", "[\"token\"]");
        shop.drain();
        shop.topic.clear();
        UUID pending = shop.fire("1", "[\"token\"]");
        placeholders.put("ID", leaked);

        run("pause");
        assertThat(run("find")).contains(leaked.toString());
        Path clean = Files.writeString(directory.resolve("event.json"), "[]");
        database.asOwner("repair", pending.toString(), "--payload-file=" + clean, "--reason=OPS-17", "--yes");
        run("erase");
        shop.drain();
        assertThat(shop.topic).isEmpty();
        run("resume");
        shop.drain();

        assertThat(run(OPERATOR, "show", 1)).contains("no event " + leaked);
        assertThat(payloads()).containsExactly("[]");
        assertThat(database.sql("SELECT encode(payload, 'escape') FROM outbox_published"))
                .containsExactly("[]");
    }

    @Test
    @DisplayName("Lost replication slot")
    void theRelayPublishesWhatTheExternalReaderMissed() throws SQLException {
        database.sql("CREATE PUBLICATION dbz_publication FOR TABLE outbox_event WITH (publish = 'insert')");
        database.sql("SELECT pg_create_logical_replication_slot('debezium_outbox', 'pgoutput')");
        ReadEvents reader = shop.trackSlot("debezium_outbox", "dbz_publication");
        UUID missed = shop.fire("1", "{}");
        await().atMost(Duration.ofMinutes(1)).until(() -> {
            database.sql("SELECT pg_switch_wal(); CHECKPOINT");
            return database.sql("SELECT wal_status FROM pg_replication_slots").contains("lost");
        });
        reader.follow();

        assertThat(run(OPERATOR, "doctor", 1)).contains("debezium_outbox");
        assertThat(run("find")).contains(missed.toString());
        shop.drain();
        assertThat(shop.topic).isEmpty();
        run("resume");
        shop.drain();
        sql("SELECT pg_drop_replication_slot");

        assertThat(run("doctor")).doesNotContain("debezium_outbox");
        assertThat(shop.published()).containsExactly(missed);
    }

    @Test
    @DisplayName("Restore from a backup")
    void sequencesKeepRisingWithoutAGap() throws SQLException {
        publish(1);
        List<String> lastBeforeBackup = database.sql("SELECT published_at FROM outbox_published");
        database.backUp();
        publish(2);
        database.restore();

        assertThat(sql("SELECT")).isEqualTo(lastBeforeBackup);
        run("restart-sequences");
        publish(3);

        List<Long> sequences =
                shop.topic.stream().map(event -> event.sequence().orElseThrow()).toList();
        assertThat(sequences).hasSize(6).isSorted().doesNotHaveDuplicates();
        assertThat(shop.topic)
                .map(event -> event.previousSequence().orElseThrow())
                .containsExactly(0L, 1L, 2L, 0L, sequences.get(3), sequences.get(4));
    }

    @Test
    @DisplayName("Upgrade and rollback")
    void pendingEventsSurviveTheMigration() throws SQLException {
        database.install("schema", "print", "--to-version=2");
        database.sql("REVOKE ALL ON outbox_audit FROM outbox_operator");
        UUID before = database.storeAnEvent();

        assertThat(run(OPERATOR, "schema status", 1)).contains("version 2");
        run(OWNER, "schema migrate", 0);
        database.sql(run("schema print"));
        UUID after = shop.fire("1", "{}");
        shop.drain();

        run("doctor");
        assertThat(shop.published()).containsExactly(before, after);
    }

    /** Follows the page's advice for an event that is not parked. */
    private void leaveOutTheConsumer() {
        List<String> printed = List.copyOf(commands);
        commands.clear();
        printed.forEach(command -> commands.add(command.replace(" --consumer billing", "")));
    }

    private void publish(int events) throws SQLException {
        for (int i = 0; i < events; i++) {
            shop.fire("1", "{}");
        }
        shop.drain();
    }

    private static String key(String name, char filler) {
        return name + ":" + String.valueOf(filler).repeat(32);
    }

    private Stream<String> payloads() {
        return shop.topic.stream()
                .map(event -> new String(event.message().payload().orElseThrow(), UTF_8));
    }

    private void statusShowsNothingUnpublished() {
        assertThat(run("status")).containsPattern("orders +ok( +0){4}");
    }

    private String run(String subcommand) {
        return run(OPERATOR, subcommand, 0);
    }

    private String run(String user, String subcommand, int exitCode) {
        String command = next("outboxctl " + subcommand);
        String[] arguments = RunbookPage.words(command)
                .skip(1)
                .map(word -> placeholders.getOrDefault(word, word).toString())
                .toArray(String[]::new);
        Answer answer = database.outboxctl(user, arguments);
        assertThat(answer.exitCode()).as("%s: %s", command, answer).isEqualTo(exitCode);
        return answer.out() + answer.err();
    }

    private List<String> sql(String start) throws SQLException {
        return database.sql(next(start));
    }

    private String next(String start) {
        assertThat(commands.peek()).as("the page's next command").startsWith(start);
        return commands.remove();
    }
}
