package org.eeoutbox.tests.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.releases.MixedCluster.BOTH;
import static org.eeoutbox.tests.releases.MixedCluster.Node.NEW;
import static org.eeoutbox.tests.releases.MixedCluster.Node.OLD;
import static org.eeoutbox.tests.releases.MixedCluster.eventually;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.tests.quickstart.GettingStarted;
import org.eeoutbox.tests.releases.MixedCluster.Node;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A node of the last release and one of today park and deliver on the same tables. Both relays always run. A test decides which of
 * them delivers a copy by making the consumers fail on the other. An effect reads "number node".
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class RollingUpgrade {

    private static final Path DDL =
            GettingStarted.CHECKOUT.resolve("outbox-jpa/src/main/resources/META-INF/outbox/ddl/postgresql");

    private final String redelivered = UUID.randomUUID().toString();

    @AutoClose
    private MixedCluster cluster;

    private RecordMetadata lastRedelivered;
    private String account;

    /** The new node starts late, and reads records that the old one has parked. */
    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        cluster = new MixedCluster(directory);
        cluster.start(Postgres.builder().fsync(false).start());
        cluster.deploy(OLD, "create");
        account = redelivered;
        failOn(OLD, 2, 3, 4, 5);
        failOn(NEW, 2);
        for (int number = 1; number <= 4; number++) {
            lastRedelivered = cluster.send(BOTH, account, number);
        }
        cluster.awaitAck(OLD, lastRedelivered);
        cluster.deploy(NEW, "create");
    }

    @BeforeEach
    void openAccount() {
        account = UUID.randomUUID().toString();
    }

    @ParameterizedTest
    @EnumSource
    void copiesThatOneNodeParkedAreDeliveredInOrderByTheOther(Node parking) throws Exception {
        Node delivering = parking.other();
        failOn(parking, 2, 3, 4);
        failOn(delivering, 2);
        receive(parking, 1, 2, 3, 4);
        assertEffects(effect(1, parking));

        recover(delivering, 2);
        assertEffectsOnceDrained(
                effect(1, parking), effect(2, delivering), effect(3, delivering), effect(4, delivering));
    }

    @ParameterizedTest
    @EnumSource
    void bothNodesParkAndDeliverOneAggregate(Node first) throws Exception {
        Node second = first.other();
        // From 2 on, a node could process what it receives. Only the other node's copies hold it back.
        failOn(first, 1, 2, 4);
        failOn(second, 1, 3, 5);
        for (int number = 1; number <= 5; number++) {
            receive(number % 2 == 1 ? first : second, number);
        }
        assertEffects();

        recover(second, 1);
        assertEffectsOnceDrained(
                effect(1, second), effect(2, second), effect(3, first), effect(4, second), effect(5, first));
    }

    @Test
    void bothNodesDeliverTheCopiesOfALocalChannel() throws Exception {
        failOn(OLD, 1, 3);
        failOn(NEW, 1, 2, 4);
        for (int number = 1; number <= 4; number++) {
            cluster.post(number % 2 == 1 ? OLD : NEW, "charge/" + account + "/" + number);
        }
        eventually().until(() -> rows("outbox_published").size() == 4);
        assertEffects();

        recover(NEW, 1);
        assertEffectsOnceDrained(effect(1, NEW), effect(2, OLD), effect(3, NEW), effect(4, OLD));
    }

    @Test
    void recordsThatTheOldNodeParkedComeAgainToTheNewOne() throws Exception {
        account = redelivered;
        cluster.awaitAck(NEW, lastRedelivered);
        receive(NEW, 5);
        assertThat(effects("billing")).containsExactly("1 old");

        recover(NEW, 2);
        awaitDrained();
        assertThat(effects("billing")).containsExactly("1 old", "2 new", "3 new", "4 new", "5 new");
        assertThat(effects("ledger").stream()
                        .map(effect -> effect.split(" ", 2)[0])
                        .distinct())
                .as("first effects without an inbox")
                .containsExactly("1", "2", "3", "4", "5");
    }

    @ParameterizedTest
    @CsvSource({"OLD, skip", "OLD, discard", "NEW, skip", "NEW, discard"})
    void oneNodesRemovalExcusesTheGapOfParkedSuccessorsOnTheOther(Node operating, String action) throws Exception {
        Node delivering = operating.other();
        poison(2);
        failOn(operating, 3, 4);
        receive(operating, 1, 2, 3, 4);

        remove(operating, action, 2);
        awaitDrained();
        assertThat(effects("billing"))
                .containsExactly(effect(1, operating), effect(3, delivering), effect(4, delivering));
    }

    @ParameterizedTest
    @CsvSource({"OLD, skip", "OLD, discard", "NEW, skip", "NEW, discard"})
    void oneNodesRemovalExcusesTheGapOfLaterRecordsOnTheOther(Node operating, String action) throws Exception {
        Node receiving = operating.other();
        poison(2);
        failOn(operating, 3, 4);
        receive(operating, 1, 2);

        remove(operating, action, 2);
        receive(receiving, 3, 4);
        awaitDrained();
        assertThat(effects("billing"))
                .containsExactly(effect(1, operating), effect(3, receiving), effect(4, receiving));
    }

    @ParameterizedTest
    @EnumSource
    void successiveDiscardsByBothNodesLeaveNoGap(Node first) throws Exception {
        poison(2);
        poison(3);
        failOn(OLD, 4);
        receive(OLD, 1, 2, 3, 4);

        remove(first, "discard", 2);
        remove(first.other(), "discard", 3);
        awaitDrained();
        assertThat(effects("billing")).containsExactly("1 old", "4 new");
    }

    @Test
    void theTablesHaveTheLatestSchema() throws SQLException {
        int version = Integer.parseInt(
                cluster.column("SELECT MAX(version) FROM outbox_schema").get(0));

        assertThat(DDL.resolve("v" + version + ".sql")).exists();
        assertThat(DDL.resolve("v" + (version + 1) + ".sql")).doesNotExist();
    }

    private void receive(Node node, int... numbers) throws Exception {
        for (int number : numbers) {
            cluster.awaitAck(node, cluster.send(node.id(), account, number));
        }
    }

    private void failOn(Node node, int... numbers) throws SQLException {
        for (int number : numbers) {
            cluster.execute("INSERT INTO failure VALUES ('%s', '%s', %d)".formatted(node.id(), account, number));
        }
    }

    private void recover(Node node, int number) throws SQLException {
        cluster.execute("DELETE FROM failure WHERE node = '%s' AND account = '%s' AND number = %d"
                .formatted(node.id(), account, number));
    }

    private void poison(int number) throws SQLException {
        cluster.execute("INSERT INTO poison VALUES ('billing', '%s', %d)".formatted(account, number));
    }

    /** Waits until the payment's copy is quarantined, and skips or discards it with that node's code. */
    private void remove(Node node, String action, int number) throws Exception {
        String query =
                "SELECT id FROM outbox_quarantine WHERE aggregateid = '%s' AND headers::json ->> 'ce.sequence' = '%d'"
                        .formatted(account, number);
        List<String> copies = eventually().until(() -> cluster.column(query), ids -> ids.size() == 1);
        cluster.post(node, action + "/" + account + "/" + copies.get(0));
    }

    private void awaitDrained() {
        eventually()
                .untilAsserted(() -> assertThat(rows("(SELECT channel, aggregateid, '' AS error FROM outbox_event"
                                + " UNION ALL SELECT channel, aggregateid, error FROM outbox_waiting)"))
                        .isEmpty());
    }

    private List<String> rows(String table) throws SQLException {
        return cluster.column("SELECT t::text FROM " + table + " t WHERE aggregateid = '" + account + "'");
    }

    private void assertEffectsOnceDrained(String... expected) throws SQLException {
        awaitDrained();
        assertEffects(expected);
    }

    private void assertEffects(String... expected) throws SQLException {
        for (String consumer : List.of("billing", "ledger")) {
            assertThat(effects(consumer)).as(consumer).containsExactly(expected);
        }
    }

    private List<String> effects(String consumer) throws SQLException {
        return cluster.column(
                "SELECT number || ' ' || node FROM effect WHERE consumer = '%s' AND account = '%s' ORDER BY id"
                        .formatted(consumer, account));
    }

    private static String effect(int number, Node node) {
        return number + " " + node.id();
    }
}
