package org.eeoutbox.jpa.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator repairs an event whose old content is still in flight. Queue lengths are as in the superclass. */
abstract class RepairInFlightContract extends PipelinedAcksContract {

    private static final byte[] MENDED = "mended".getBytes(UTF_8);

    static Stream<Repair> repairs() {
        return Stream.of(
                Repair.payload(MENDED),
                Repair.tombstone(),
                Repair.headers(Map.of("tenant", "7")),
                Repair.payload("a 2".getBytes(UTF_8)).withContentType("text/csv"));
    }

    @ParameterizedTest
    @MethodSource("repairs")
    void aLateAckOfTheOldContentDoesNotPublishTheRepairedEvent(Repair repair) throws SQLException {
        List<Claimed> sent = twoInFlight();
        repair(sent.get(1), repair);

        assertThat(relay().settle(SHARD, Outcome.published(sent))).isEqualTo(1);

        assertThat(tables.rows("SELECT sequence FROM outbox_published")).containsExactly("1");
        assertThat(tables.rows("SELECT sequence FROM outbox_event")).containsExactly("2");
    }

    @ParameterizedTest
    @MethodSource("repairs")
    void aLateNackOfTheOldContentDoesNotQuarantineTheRepairedEvent(Repair repair) throws SQLException {
        List<Claimed> sent = twoInFlight();
        repair(sent.get(1), repair);

        relay().settle(SHARD, new Outcome(sent.subList(0, 1), List.of(rejected(sent.get(1)))));

        assertThat(count("outbox_quarantine") + count("outbox_blocked")).isZero();
        assertThat(tables.rows("SELECT sequence FROM outbox_event")).containsExactly("2");
    }

    /** Otherwise the repaired event would be the aggregate's last, for instance in a compacted topic. */
    @ParameterizedTest
    @CsvSource({"12, 0", "12, 1", "1003, 1", "1003, 3", "1012, 0", "1012, 3"})
    void theSuccessorsOfARepairedEventAreSentAgainAfterIt(int last, int repaired) throws SQLException {
        List<Claimed> sent = inFlight(last);
        repair(sent.get(repaired), Repair.payload(MENDED));

        relay().settle(SHARD, Outcome.published(sent.subList(0, 2)));
        relay().settle(SHARD, Outcome.published(sent.subList(2, 5)));
        relay().settle(SHARD, new Outcome(sent.subList(5, 6), List.of(rejected(sent.get(6)))));

        assertThat(count("outbox_published")).isEqualTo(repaired);
        assertThat(count("outbox_quarantine")).isZero();
        ack(sent.subList(0, repaired));
        drain();
        assertPublished("a", last, 1L);
        assertThat(published.get(repaired).message().payload().orElseThrow()).isEqualTo(MENDED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRepairBetweenTheCheckAndTheDeleteOfALateAckIsKept(boolean history) throws SQLException {
        List<Claimed> sent = twoInFlight();
        // Where history needs the shard's lock, no repair can come between the two.
        boolean keepsHistory = history && schema.dialect().movesAtomically();
        DataSource interrupted =
                BeforeStatement.once(as("outbox_relay"), "DELETE", () -> repair(sent.get(1), Repair.payload(MENDED)));

        assertThat(new JdbcOutboxStore(interrupted, schema, 8, keepsHistory).settle(SHARD, Outcome.published(sent)))
                .isEqualTo(1);

        assertThat(tables.rows("SELECT sequence FROM outbox_event")).containsExactly("2");
        assertThat(count("outbox_published")).isEqualTo(keepsHistory ? 1 : 0);
    }

    private List<Claimed> twoInFlight() throws SQLException {
        tables.pending(Event.of("a", 1));
        tables.pending(Event.of("a", 2));
        Claim claim = claim(20);
        claim.settle(Outcome.NONE);
        return claim.events();
    }

    private void repair(Claimed event, Repair repair) {
        operations.pause(SHARD.channel(), WHY);
        assertThat(operations.repair(event.event().id(), repair, WHY).done()).isTrue();
        operations.resume(SHARD.channel(), WHY);
    }

    private static Failed rejected(Claimed event) {
        return new Failed(event, true, "RecordTooLargeException", "too large", Optional.empty(), true);
    }
}
