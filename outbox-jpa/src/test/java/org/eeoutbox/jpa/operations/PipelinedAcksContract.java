package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Several events of one aggregate are in flight when their claim ends. The parameter is the length of its queue: 12 events
 * are pending, 1,003 return from outbox_waiting after the first acks, and 1,012 stay there.
 */
abstract class PipelinedAcksContract extends LongQueueContract {

    @ParameterizedTest
    @ValueSource(ints = {12, 1_003, 1_012})
    void aPrefixIsAckedInSeveralCallsAndThenOneEventFails(int last) throws SQLException {
        List<Claimed> sent = inFlight(last);
        assertThat(settleLate(ack(sent.subList(0, 2)))).isEqualTo(2);
        assertThat(settleLate(ack(sent.subList(2, 4)))).isEqualTo(2);
        assertThat(settleLate(ack(sent.subList(4, 6)), retry(sent.get(6)))).isEqualTo(2);
        assertResumesAt(8, last);
    }

    @ParameterizedTest
    @ValueSource(ints = {12, 1_012})
    void anotherRelayHasPublishedAPartOfThePrefix(int last) throws SQLException {
        List<Claimed> sent = inFlight(last);
        Claim other = claim(20);
        other.settle(Outcome.published(other.events().subList(0, 2)));
        assertThat(settleLate(ack(sent.subList(0, 4)))).isEqualTo(2);
        settleLate(List.of(), retry(sent.get(4)));
        assertResumesAt(6, last);
    }

    @ParameterizedTest
    @ValueSource(ints = {12, 1_012})
    void anotherRelayHasFailedWithinThePrefix(int last) throws SQLException {
        List<Claimed> sent = inFlight(last);
        Claim other = claim(20);
        other.settle(new Outcome(
                other.events().subList(0, 1), List.of(retry(other.events().get(1)))));
        assertThat(step(20)).isZero();
        settleLate(ack(sent.subList(0, 4)), retry(sent.get(4)));
        assertThat(step(20)).isZero();
        operations.release(A, WHY);
        drain();
        assertThat(published.stream()
                        .map(event -> event.sequence().orElseThrow())
                        .distinct())
                .isSorted()
                .hasSize(last - 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {12, 1_003})
    void anotherRelayHasSkippedAnEventOfThePrefix(int last) throws SQLException {
        List<Claimed> sent = inFlight(last);
        Claim other = claim(20);
        Failed skipped = new Failed(other.events().get(1), true, "kind", "error", Optional.empty(), false);
        other.settle(new Outcome(other.events().subList(0, 1), List.of(skipped)));
        assertThat(settleLate(ack(sent.subList(0, 4)))).isEqualTo(2);
        drain();
        assertPublished("a", last, 1L);
    }

    static Failed retry(Claimed event) {
        return new Failed(event, true, "kind", "error", Optional.of(Duration.ofHours(1)), true);
    }

    /** Starts at sequence 2. */
    List<Claimed> inFlight(int last) throws SQLException {
        Event poison = queue("a", last);
        operations.discard(poison.id(), WHY);
        Claim claim = claim(20);
        claim.settle(Outcome.NONE);
        return claim.events();
    }

    private int settleLate(List<Claimed> acked, Failed... failed) {
        return relay().settle(SHARD, new Outcome(acked, List.of(failed)));
    }

    private void assertResumesAt(int sequence, int last) throws SQLException {
        assertThat(tables.rows("SELECT sequence, attempts FROM outbox_waiting WHERE reason <> 'blocked'"))
                .containsExactly(sequence + " 1");
        assertThat(step(20)).isZero();
        operations.release(A, WHY);
        drain();
        assertPublished("a", last, 1L);
    }
}
