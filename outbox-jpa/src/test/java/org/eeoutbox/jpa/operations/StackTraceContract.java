package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.junit.jupiter.api.Test;

/** The stack traces of failed events, on every database. */
abstract class StackTraceContract extends ErasureContract {

    private static final Optional<Duration> AT_ONCE = Optional.of(Duration.ZERO);
    private static final Optional<Duration> NEVER = Optional.empty();

    private static Outcome failure(Claimed claimed, String kind, Optional<Duration> retryAfter) {
        return new Outcome(List.of(), List.of(new Failed(claimed, true, kind, "error", retryAfter, true)));
    }

    private void fail(String trace, Optional<Duration> retryAfter) {
        Claim claim = claim(1);
        claim.settle(failure(claim.events().get(0).withStackTrace(trace), "kind", retryAfter));
    }

    @Test
    void theTraceOfTheLastFailureFollowsItsEvent() throws SQLException {
        UUID id = tables.pending(Event.of("a", 1)).id();
        assertThat(operations.stackTrace(id)).isEmpty();

        fail("first", AT_ONCE);
        assertThat(operations.stackTrace(id)).contains("first");
        fail("second", AT_ONCE);
        assertThat(operations.stackTrace(id)).contains("second");
        fail("last", NEVER);
        assertThat(tables.rows("SELECT stack_trace FROM outbox_quarantine")).containsExactly("last");
        operations.republish(id, WHY);
        assertThat(tables.rows("SELECT stack_trace FROM outbox_waiting")).containsExactly("last");
        operations.skip(A, id, WHY);
        assertThat(tables.rows("SELECT stack_trace FROM outbox_quarantine")).containsExactly("last");
        assertThat(operations.stackTrace(id)).contains("last");
    }

    @Test
    void aFailureWithoutAnExceptionLeavesNoEarlierTrace() throws SQLException {
        UUID id = tables.pending(Event.of("a", 1)).id();
        fail("first", AT_ONCE);

        Claim claim = claim(1);
        claim.settle(failure(claim.events().get(0), Failed.UNKNOWN_TYPE, AT_ONCE));

        assertThat(operations.stackTrace(id)).isEmpty();
    }

    @Test
    void aCallThatOutlastsItsClaimShowsNoTraceUntilItFails() throws SQLException {
        UUID id = tables.pending(Event.of("a", 1)).id();
        fail("first", AT_ONCE);
        Claim claim = claim(1);
        Claimed call = claim.events().get(0);
        Failed running = new Failed(call, false, Failed.RUNNING, "running", Optional.of(Duration.ofHours(1)), true);
        claim.settle(new Outcome(List.of(), List.of(running)));
        assertThat(operations.stackTrace(id)).isEmpty();

        relay().settle(SHARD, failure(call.withStackTrace("late"), "kind", NEVER));

        assertThat(operations.stackTrace(id)).contains("late");
    }

    @Test
    void anyTextCanBeStored() throws SQLException {
        UUID id = tables.pending(Event.of("a", 1)).id();

        fail("\0 \uD83C 🎉 " + "漢".repeat(100_000), NEVER);

        assertThat(operations.stackTrace(id).orElseThrow())
                .startsWith("\uFFFD \uFFFD 🎉 漢")
                .hasSize(16_000);
    }

    @Test
    void anErasureRedactsMessagesButNotLineNumbers() throws SQLException {
        String frame = "\tat shop.Billing.on(Billing.java:42)";
        UUID quarantined = tables.pending(Event.of("other", 1)).id();
        fail("Refused\n" + frame + "\nCaused by: order 42 is closed\n  (order)=(42)", NEVER);
        UUID waiting = tables.pending(Event.of("another", 1)).id();
        fail("Duplicate of 42\n" + frame, Optional.of(Duration.ofHours(1)));
        tables.published(Event.of("42", 1), "2020-01-01T00:00:00Z");

        assertThat(operations(asEraser())
                        .erase(new AggregateKey("orders", "order", "42"), true, WHY)
                        .done())
                .isTrue();

        assertThat(operations.stackTrace(quarantined))
                .contains("Refused\n" + frame + "\nCaused by: order [erased] is closed\n  (order)=([erased])");
        assertThat(operations.stackTrace(waiting)).contains("Duplicate of [erased]\n" + frame);
    }
}
