package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.multinode.Deployed.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.cli.OperatorShell;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the runbook's commands, in the page's order, against an application with two consumers and the defaults, which park
 * failed events. The CLI's RunbookIT runs them for a broker's channel, and stages the failures of the database and the broker.
 */
@NullMarked
class ConsumerRunbookIT extends Releases {

    private static final Pattern COMMAND = Pattern.compile("outboxctl [^`\\n]+|(?:SELECT|ALTER) [^`;]+;");
    private static final int POISON = -2;
    private static final int ASKS_TO_WAIT = 429;
    private static final int FAILS = 503;

    private final Postgres postgres = Postgres.builder()
            .fsync(true)
            .config("synchronous_commit", "on")
            .config("wal_level", "logical")
            .start();
    private final OperatorShell operator = new OperatorShell(postgres.jdbcUrl(), "oncall", "secret");
    private final Queue<String> commands = new ArrayDeque<>();
    private Release shop;

    @Override
    DatabaseServer startServer() {
        return postgres;
    }

    @BeforeEach
    void openTheSection(TestInfo test) throws IOException, SQLException {
        commands.clear();
        commands.addAll(commandsByHeading("runbook.md").getOrDefault(test.getDisplayName(), List.of()));
        database.execute("GRANT outbox_eraser, pg_read_all_stats TO oncall");
        settings.put("outbox.payload.keys", "k1:AAECAwQFBgcICQoLDA0ODw==");
        Shop.billing = event -> {
            switch (event.quantity()) {
                case POISON -> throw new PermanentFailureException("The quantity must be positive");
                case ASKS_TO_WAIT -> throw new RetryAfterException("Too many requests", Duration.ofHours(1));
                case FAILS -> throw new IllegalStateException("The tax service is down");
                default -> {}
            }
        };
    }

    @AfterEach
    void everyCommandHasRun() {
        fixBilling();
        assertThat(commands).as("commands that the test did not run").isEmpty();
    }

    @Test
    @Tag("smoke")
    void everySectionWithCommandsHasATest() throws IOException {
        Map<String, List<String>> sections = commandsByHeading("runbook.md");
        // ConsumerRestoreIT runs these commands, which need a broker and a server.
        sections.remove("Restore of a consumer's database");

        assertThat(Stream.of(ConsumerRunbookIT.class.getDeclaredMethods())
                        .flatMap(method -> Stream.ofNullable(method.getAnnotation(DisplayName.class)))
                        .map(DisplayName::value))
                .containsExactlyInAnyOrderElementsOf(sections.keySet());
    }

    @Test
    @DisplayName("Runbook")
    void theFirstCommandsNameTheConsumer() throws SQLException {
        start();
        publish("42", POISON);
        awaitRows("outbox_quarantine", 1);

        assertThat(run("status")).contains("billing", "1 event is quarantined");
        assertThat(operator.run(next("outboxctl doctor"), 1)).contains("quarantined");
    }

    @Test
    @DisplayName("What happened to order 42?")
    void oneConsumerProcessesAnEventAgain() throws SQLException {
        start();
        String id = publish("42", 1);

        assertThat(run("inspect")).contains(id, "billing: processed", "shipping: processed");
        run("reprocess", id);
        assertThat(effects("billing")).hasSize(1);
        run("reprocess", id);
        assertThat(effects("billing")).hasSize(2);
        assertThat(effects("shipping")).hasSize(1);
        assertThat(run("show", id)).contains(id, "order.placed");
        assertThat(run("inspect")).contains("billing: processed", "OPS-19");
    }

    @Test
    @DisplayName("Backlog")
    void aForgottenPauseIsEnded() throws SQLException {
        start();
        operator.run("outboxctl pause orders --reason maintenance", 0);
        fire("42", 1);

        assertThat(run("find")).contains("order.placed");
        assertThat(run("status")).contains("maintenance");
        run("resume");
        verifyBilled("billing 1");
    }

    @Test
    @DisplayName("Poison event")
    void aParkedEventIsRepaired(@TempDir Path directory) throws IOException, SQLException {
        start();
        String id = publish("42", POISON);
        publish("42", 3);
        publish("43", POISON);
        awaitRows("outbox_quarantine", 2);
        awaitRows("outbox_event", 0);
        Path file = directory.resolve("event.json");
        List<String> section = List.copyOf(commands);
        commands.clear();
        section.forEach(command -> commands.add(command.replace("event.json", "'" + file + "'")));

        assertThat(run("find")).contains("billing");
        assertThat(run("find")).contains("billing");
        assertThat(run("show", id)).contains("The quantity must be positive");
        Files.writeString(file, Files.readString(file).replace("-2", "2"));
        run("repair", id);
        run("retry", id);
        awaitRows("effect WHERE name LIKE 'billing %'", 2);
        fixBilling();
        run("retry");
        verifyBilled("billing 2", "billing 3", "billing -2");
        assertThat(effects("shipping")).hasSize(3);
    }

    @Test
    @DisplayName("A bug has fired wrong events")
    void pendingAndParkedEventsAreDiscarded() throws SQLException {
        start();
        publish("42", POISON);
        awaitRows("outbox_quarantine", 1);
        run("pause");
        shop.fire(List.of(new Shop.Placed("42", 2), new Shop.Paid("42", "visa")));

        String preview = operator.run(next("outboxctl discard").replace("order.wrong", "order.placed"), 0);
        String until = preview.replaceAll("(?s).*--until (\\S+).*", "$1");
        String discard =
                next("outboxctl discard").replace("order.wrong", "order.placed").replace("TIME", until);
        assertThat(operator.run(discard, 0)).contains("Done: 2 of 2");
        run("resume");
        verifyBilled("billing visa");
    }

    @Test
    @DisplayName("Outage")
    void aReplayRepeatsNoEffect() throws SQLException {
        start();
        publish("42", 1);
        stop(shop);

        assertThat(run("find")).doesNotContain("order.placed");
        assertThat(run("replay")).contains("1 of 1");
        start();
        verifyBilled("billing 1");
    }

    @Test
    @DisplayName("Records lost to retention")
    void aReplayReachesTheConsumerThatLacksTheEvent() throws SQLException {
        start();
        publish("42", 1);
        database.execute(
                "DELETE FROM effect WHERE name = 'billing 1'", "DELETE FROM outbox_inbox WHERE consumer = 'billing'");

        run("replay");
        assertThat(effects("billing")).hasSize(1);
        assertThat(effects("shipping")).hasSize(1);
    }

    @Test
    @DisplayName("A consumer's service is down")
    void failedEventsFollowAfterThePause() throws SQLException {
        // Only the operator's retry can then end the back-off.
        settings.put("outbox.attempts.min-delay", "1h");
        settings.put("outbox.attempts.max-delay", "1h");
        start();
        publish("42", POISON);
        publish("43", FAILS);
        awaitRows("outbox_quarantine", 1);
        awaitBackOff();

        assertThat(run("status")).contains("billing", "quarantined");
        run("pause");
        eventually(() -> shop.node().isPaused("billing"));
        fixBilling();
        run("resume");
        run("retry");

        verifyBilled("billing 503", "billing -2");
    }

    @Test
    @DisplayName("A consumer is stopped")
    void theStatusAdvisesARestart() {
        CompletableFuture<Void> service = new CompletableFuture<>();
        Shop.billing = event -> service.join();
        settings.put("outbox.consumer.orders.spare-threads", "1");
        start();
        String status = next("outboxctl status");
        try {
            for (int order = 0; order < 8; order++) {
                fire("" + order, order);
            }
            eventually(() -> {
                shop.node().advance(Duration.ofSeconds(30));
                return operator.run(status, 0).matches("(?s).*Restart\\s+the\\s+node.*");
            });
        } finally {
            service.complete(null);
        }
    }

    @Test
    @DisplayName("A consumer keeps asking to wait")
    void aRetryEndsTheWait() throws SQLException {
        start();
        publish("4711", ASKS_TO_WAIT);
        awaitBackOff();

        String found = run("find");
        assertThat(found).contains("retry-after");
        fixBilling();
        run("retry", found.replaceFirst("(?s).*?(\\p{XDigit}{8}-\\S+).*", "$1"));
        assertThat(effects("billing")).containsExactly("billing 429");
    }

    @Test
    @DisplayName("No node runs a consumer")
    void aStoppedServiceIsStartedAgain() {
        BrokerIncidents service = new BrokerIncidents(this);
        service.stopTheService();

        assertThat(run("status")).containsPattern("billing +unserved");
        assertThat(run("nodes")).contains("stopped").doesNotContain("running");
        service.start();
        assertThat(run("nodes")).containsSubsequence("running", "runs billing on orders");
    }

    @Test
    @DisplayName("Nodes publish to different destinations")
    void theCopiedReplaySendsWhatTheWrongNodeTook() throws IOException, InterruptedException {
        BrokerIncidents nodes = new BrokerIncidents(this);
        nodes.joinWithoutAConnector();

        assertThat(run("nodes")).contains("publishes orders to kafka:orders", "publishes orders to local");
        String replay = run("status").replaceAll("(?s).*(outboxctl replay [^\n]+).*", "$1");
        nodes.stopTheWrongNode(replay.replace("--dry-run", "--yes"));
        assertThat(run("nodes")).containsOnlyOnce("publishes").contains("kafka:orders");
    }

    @Test
    @DisplayName("A consumer receives nothing")
    void aRestartResumesAChannelThatHasStopped() {
        BrokerIncidents service = new BrokerIncidents(this);
        service.endTheStream();
        String status = next("outboxctl status");

        eventually(() -> operator.run(status, 0).contains("does not receive"));
        service.restart();
        eventually(() -> !operator.run(status, 0).contains("does not receive"));
    }

    @Test
    @DisplayName("Full disk")
    void theSlotThatKeepsTheWalIsFound() throws SQLException {
        database.execute("SELECT pg_create_logical_replication_slot('forgotten', 'pgoutput')");
        start();
        publish("42", 1);

        assertThat(operator.run(next("outboxctl doctor"), 1)).contains("'forgotten' has no reader");
        database.execute("SELECT pg_drop_replication_slot('forgotten')");
        verifyBilled("billing 1");
    }

    @Test
    @DisplayName("Expired or leaked credentials")
    void deliveryContinuesAfterTheSessionsHaveEnded() throws SQLException {
        start();
        String id = publish("42", 1);

        assertThat(run("find")).contains(id);
        stop(shop);
        database.execute(next("ALTER ROLE").replace("new-password", "secret"), next("SELECT pg_terminate_backend"));
        start();
        fire("42", 2);
        verifyBilled("billing 1", "billing 2");
    }

    @Test
    @DisplayName("A secret in a payload")
    void theSecretIsErasedAndItsParkedEventTakesEffect(@TempDir Path directory) throws IOException, SQLException {
        start();
        String id = publish("42", POISON);
        awaitRows("outbox_quarantine", 1);

        run("pause");
        assertThat(run("find")).contains(id);
        Path file = directory.resolve("event.json");
        String copy = id + " --consumer billing";
        operator.run("outboxctl show " + copy + " --payload-file '" + file + "'", 0);
        Files.writeString(file, Files.readString(file).replace("-2", "2"));
        operator.run("outboxctl repair " + copy + " --payload-file '" + file + "' --reason OPS-17 --yes", 0);
        operator.run("outboxctl republish " + copy + " --reason OPS-17", 0);
        String erase = next("outboxctl erase").replace("ID", id);
        run("resume");
        assertThat(effects("billing")).containsExactly("billing 2");
        operator.run(erase, 0);
        assertThat(operator.run(next("outboxctl show").replace("ID", id), 1)).contains("no event");
        awaitRows("outbox_published", 0);
    }

    @Test
    @DisplayName("Lost replication slot")
    void theRelayTakesOverFromAnAbandonedSlot() throws SQLException {
        database.execute("SELECT pg_create_logical_replication_slot('debezium_outbox', 'pgoutput')");
        start();
        operator.run("outboxctl pause orders --reason slot", 0);
        fire("42", 1);

        assertThat(operator.run(next("outboxctl doctor"), 1)).contains("debezium_outbox");
        assertThat(run("find")).contains("order.placed");
        run("resume");
        database.execute(next("SELECT pg_drop_replication_slot"));
        assertThat(effects("billing")).containsExactly("billing 1");
        assertThat(run("doctor")).doesNotContain("debezium_outbox");
    }

    @Test
    @DisplayName("Restore from a backup")
    void consumersAcceptEventsAfterTheCountersWereRewound() throws SQLException {
        start();
        publish("42", 1);
        publish("42", 2);
        stop(shop);
        database.execute("UPDATE outbox_aggregate SET last_sequence = 0");

        assertThat(database.strings(next("SELECT"))).doesNotContainNull();
        run("restart-sequences");
        start();
        fire("42", 3);
        assertThat(effects("billing")).hasSize(3);
        assertThat(logged("OUTBOX-301")).isEmpty();
        assertThat(logged("OUTBOX-302")).isEmpty();
    }

    @Test
    @DisplayName("Key rotation")
    void theQueryNamesTheKeyOfAParkedEvent() throws SQLException {
        start();
        shop.fire(List.of(new Shop.Paid("42", "stolen")));
        awaitRows("outbox_published", 1);
        database.execute("DELETE FROM outbox_published");

        assertThat(database.strings(next("SELECT"))).containsExactly("k1");
    }

    @Test
    @DisplayName("Upgrade and rollback")
    void theStepsDoNotDisturbARunningNode() throws SQLException {
        start();

        run("schema status");
        new OperatorShell(postgres.jdbcUrl(), postgres.user(), postgres.password())
                .run(next("outboxctl schema migrate"), 0);
        database.execute(run("schema print"));
        fire("42", 1);
        assertThat(effects("billing")).containsExactly("billing 1");
        run("doctor");
    }

    @Test
    void aCopyForStagingDeliversNothingOfProduction() throws IOException, SQLException {
        start();
        publish("41", POISON);
        publish("41", 1);
        publish("42", ASKS_TO_WAIT);
        awaitRows("outbox_quarantine", 1);
        awaitBackOff();
        operator.run("outboxctl pause orders --reason copy", 0);
        fire("43", 2);
        shop.fire(List.of(OutboxMessage.about("order", "44")
                .channel("orders")
                .type("order.placed")
                .json("{}")
                .unordered()
                .availableAfter(Duration.ofDays(1))
                .build()));
        stop(shop);
        operator.run("outboxctl resume orders --reason copy", 0);
        commands.addAll(commandsByHeading("tables.md").getOrDefault("Backups and copies", List.of()));

        assertThat(run("discard")).contains("Would be done: 5 of 5");
        assertThat(run("discard")).contains("Done: 5 of 5");
        fixBilling();
        start();
        fire("41", 7);
        assertThat(effects("billing")).containsExactly("billing 7");
    }

    private static Map<String, List<String>> commandsByHeading(String page) throws IOException {
        Map<String, List<String>> sections = new HashMap<>();
        for (String section :
                Files.readString(Path.of("../../../docs/operations", page)).split("(?m)^#+ ", -1)) {
            List<String> found =
                    COMMAND.matcher(section).results().map(MatchResult::group).toList();
            if (!found.isEmpty()) {
                sections.put(section.lines().findFirst().orElseThrow(), found);
            }
        }
        return sections;
    }

    private void start() {
        shop = deploy(Shop.Placed.class, Shop.Paid.class, Shop.Billing.class, Shop.Shipping.class);
        eventually(() -> inspection.consumersByChannel().containsKey("orders"));
    }

    private static void fixBilling() {
        Shop.billing = event -> {};
    }

    private void fire(String order, int quantity) {
        shop.fire(List.of(new Shop.Placed(order, quantity)));
    }

    /** Returns the event's id once each consumer has processed or parked it. */
    private String publish(String order, int quantity) throws SQLException {
        String history = "SELECT id FROM outbox_published WHERE channel = 'orders' ORDER BY occurred_at";
        int before = database.strings(history).size();
        fire(order, quantity);
        eventually(() -> database.strings(history).size() > before);
        return database.strings(history).get(before);
    }

    private void awaitBackOff() {
        awaitRows("outbox_waiting WHERE available_at > now() + interval '10 minutes' AND error IS NOT NULL", 1);
    }

    private void awaitRows(String from, int count) {
        eventually(() -> database.strings("SELECT 1 FROM " + from).size() == count);
    }

    /** The last step of most sections. */
    private void verifyBilled(String... effects) throws SQLException {
        assertThat(effects("billing")).containsExactlyInAnyOrder(effects);
        assertThat(run("status")).containsPattern("orders +ok( +0){4}");
    }

    private String run(String subcommand) {
        return operator.run(next("outboxctl " + subcommand), 0);
    }

    private String run(String subcommand, String id) {
        return operator.run(next("outboxctl " + subcommand).replace("ID", id), 0);
    }

    private String next(String start) {
        assertThat(commands.peek()).as("the page's next command").startsWith(start);
        return commands.remove();
    }
}
