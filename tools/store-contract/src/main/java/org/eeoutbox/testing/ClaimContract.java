package org.eeoutbox.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.Test;

/** What every store must do when a relay claims events and settles those that were published. */
abstract class ClaimContract {

    /** More than any test here needs. */
    protected static final Limits LIMITS = new Limits(100, 1_000_000, Duration.ofSeconds(30));

    /** Where most tests put their rows. */
    protected static final ShardId SHARD = new ShardId("orders", 3);

    /** A store of the channels orders and billing, open, whose tables were empty when the test began. */
    protected abstract OutboxStore store();

    /** Another node's store on the same tables. */
    protected abstract OutboxStore another();

    /** Adds an unpublished row; unordered without a sequence, a tombstone without a payload. */
    protected abstract void put(ShardId shard, String aggregateId, Integer sequence, String payload);

    /** Does what an operator does. */
    protected abstract void pause(String channel, boolean paused);

    @Test
    public void pendingAreTheShardsWithRowsOfTheChannelsAskedFor() {
        put(SHARD, "a", 1, "x");
        put(new ShardId("orders", 5), "b", 1, "x");
        put(new ShardId("billing", 0), "c", 1, "x");
        assertThat(store().pending(Set.of("orders"))).containsExactlyInAnyOrder(SHARD, new ShardId("orders", 5));
        assertThat(store().pending(Set.of("orders", "billing"))).hasSize(3);
        assertThat(store().pending(Set.of())).isEmpty();
    }

    @Test
    public void aClaimReadsItsShardInOrderOfPosition() {
        for (int i = 1; i <= 20; i++) {
            put(SHARD, "a" + i % 3, i, "e" + i);
            put(new ShardId("orders", 4), "z", i, "other shard");
        }
        try (Claim claim = store().claim(SHARD, LIMITS).orElseThrow()) {
            assertThat(claim.events())
                    .extracting(OutboxStoreContract::text)
                    .containsExactlyElementsOf(
                            IntStream.rangeClosed(1, 20).mapToObj(i -> "e" + i).toList());
            assertThat(claim.more()).isFalse();
        }
    }

    @Test
    public void aClaimEndsAtTheLimitOfRows() {
        for (int i = 1; i <= 5; i++) {
            put(SHARD, "a", i, "e" + i);
        }
        try (Claim claim = store().claim(SHARD, new Limits(3, 1_000_000, Duration.ofSeconds(30)))
                .orElseThrow()) {
            assertThat(claim.events()).hasSize(3);
            assertThat(claim.more()).isTrue();
        }
    }

    @Test
    public void aClaimEndsAtTheLimitOfBytesButNeverBeforeItsFirstEvent() {
        put(SHARD, "a", 1, "x".repeat(5000));
        put(SHARD, "a", 2, "x".repeat(600));
        put(SHARD, "a", 3, "x");
        try (Claim claim = store().claim(SHARD, new Limits(3, 1000, Duration.ofSeconds(30)))
                .orElseThrow()) {
            assertThat(claim.events()).hasSize(1);
            assertThat(claim.more()).isTrue();
        }
        try (Claim claim = store().claim(SHARD, new Limits(3, 5100, Duration.ofSeconds(30)))
                .orElseThrow()) {
            assertThat(claim.events()).hasSize(2);
            assertThat(claim.more()).isTrue();
        }
    }

    @Test
    public void aLargePayloadAmongSmallOnesIsReadWhole() {
        List<String> payloads = List.of("a", "b".repeat(5000), "c");
        for (int i = 0; i < payloads.size(); i++) {
            put(SHARD, "a", i + 1, payloads.get(i));
        }
        OutboxStore store = store();
        for (long bytes : new long[] {6_000, 6_000, 1_000_000, 1_000_000, 6_000}) {
            try (Claim claim = store.claim(SHARD, new Limits(10, bytes, Duration.ofSeconds(30)))
                    .orElseThrow()) {
                assertThat(claim.events()).extracting(OutboxStoreContract::text).isEqualTo(payloads);
            }
        }
    }

    @Test
    public void aShardIsClaimedByOneAtATimeAndTheOthersStayFree() {
        put(SHARD, "a", 1, "x");
        put(new ShardId("orders", 4), "b", 1, "x");
        try (Claim claim = store().claim(SHARD, LIMITS).orElseThrow()) {
            assertThat(claim.events()).hasSize(1);
            assertThat(another().claim(SHARD, LIMITS)).isEmpty();
            Optional<Claim> other = another().claim(new ShardId("orders", 4), LIMITS);
            assertThat(other).isPresent();
            other.get().close();
        }
        Optional<Claim> after = store().claim(SHARD, LIMITS);
        assertThat(after).isPresent();
        after.get().close();
    }

    @Test
    public void whatIsSettledAheadCountsOnceAndOnlyWithTheCommit() {
        put(SHARD, "a", 1, "a1");
        put(SHARD, "a", 2, "a2");
        put(SHARD, "a", 3, "a3");
        Claim claim = claim();

        claim.settleAhead(claim.events().subList(0, 1));
        assertThat(another().claim(SHARD, LIMITS)).isEmpty();
        assertThat(claim.settle(Outcome.published(claim.events().subList(0, 2))))
                .isEqualTo(2);

        try (Claim after = another().claim(SHARD, LIMITS).orElseThrow()) {
            assertThat(texts(after)).containsExactly("a3");
        }
    }

    @Test
    public void claimsOfOneTransactionEndTogether() {
        ShardId next = new ShardId("orders", 4);
        put(SHARD, "a", 1, "a1");
        put(next, "b", 1, "b1");
        put(next, "b", 2, "b2");
        Claim first = claim();
        Claim second = first.claimAlso(next, LIMITS).orElseThrow();
        assertThat(texts(second)).containsExactly("b1", "b2");
        assertThat(first.settle(Outcome.published(first.events()))).isEqualTo(1);
        assertThat(another().claim(SHARD, LIMITS)).isEmpty();

        assertThat(second.settle(Outcome.published(claimed(second, "b1")))).isEqualTo(1);
        assertThat(store().pending(Set.of("orders"))).containsExactly(next);
        try (Claim after = another().claim(next, LIMITS).orElseThrow()) {
            assertThat(texts(after)).containsExactly("b2");
        }
    }

    @Test
    public void aShardThatAnotherRelayHoldsLeavesTheOtherClaimsAsTheyAre() {
        ShardId next = new ShardId("orders", 4);
        put(SHARD, "a", 1, "a1");
        try (Claim elsewhere = another().claim(next, LIMITS).orElseThrow()) {
            Claim claim = claim();
            assertThat(claim.claimAlso(next, LIMITS)).isEmpty();
            assertThat(claim.settle(Outcome.published(claim.events()))).isEqualTo(1);
            assertThat(elsewhere.events()).isEmpty();
        }
        assertThat(store().pending(Set.of("orders"))).isEmpty();
    }

    @Test
    public void aClosedClaimKeepsNothingFromCountingThatAnotherHasSettled() {
        ShardId next = new ShardId("orders", 4);
        put(SHARD, "a", 1, "a1");
        put(next, "b", 1, "b1");
        Claim claim = claim();
        try (Claim closed = claim.claimAlso(next, LIMITS).orElseThrow()) {
            claim.settle(Outcome.published(claim.events()));
            assertThat(texts(closed)).containsExactly("b1");
        }
        assertThat(store().pending(Set.of("orders"))).containsExactly(next);
    }

    @Test
    public void whatIsSettledIsGoneAndTheRestStaysPending() {
        for (int i = 1; i <= 4; i++) {
            put(SHARD, "a", i, "e" + i);
        }
        Claim claim = store().claim(SHARD, LIMITS).orElseThrow();
        assertThat(claim.settle(Outcome.published(
                        List.of(claim.events().get(0), claim.events().get(2)))))
                .isEqualTo(2);
        claim.close();
        try (Claim again = store().claim(SHARD, LIMITS).orElseThrow()) {
            assertThat(again.events()).extracting(OutboxStoreContract::text).containsExactly("e2", "e4");
        }
    }

    @Test
    public void aClosedClaimLeavesEverythingPending() {
        put(SHARD, "a", 1, "x");
        store().claim(SHARD, LIMITS).orElseThrow().close();
        assertThat(store().pending(Set.of("orders"))).containsExactly(SHARD);
    }

    @Test
    public void settlingAgainCountsOnlyWhatWasStillPending() {
        put(SHARD, "a", 1, "x");
        put(SHARD, "a", 2, "y");
        Claim claim = store().claim(SHARD, LIMITS).orElseThrow();
        List<Claimed> events = claim.events();
        assertThat(claim.settle(Outcome.published(events.subList(0, 1)))).isEqualTo(1);
        assertThat(store().settle(SHARD, Outcome.published(events))).isEqualTo(1);
        assertThat(store().settle(SHARD, Outcome.published(events))).isZero();
        assertThat(store().settle(SHARD, Outcome.NONE)).isZero();
    }

    @Test
    public void aTombstoneAnEmptyPayloadAndAnUnorderedEventAreToldApart() {
        put(SHARD, "a", 1, null);
        put(SHARD, "a", 2, "");
        put(SHARD, "a", null, "x");
        try (Claim claim = store().claim(SHARD, LIMITS).orElseThrow()) {
            List<OutboxEvent> events =
                    claim.events().stream().map(Claimed::event).toList();
            assertThat(events.get(0).message().payload()).isEmpty();
            assertThat(events.get(0).previousSequence()).isEqualTo(OptionalLong.of(0));
            assertThat(events.get(1).message().payload()).contains(new byte[0]);
            assertThat(events.get(2).sequence()).isEmpty();
            assertThat(events.get(2).message().ordered()).isFalse();
        }
    }

    @Test
    public void aPausedChannelIsNeitherPendingNorClaimed() {
        put(SHARD, "a", 1, "a1");
        pause("orders", true);
        assertThat(store().pending(Set.of("orders"))).isEmpty();
        assertThat(store().claim(SHARD, LIMITS)).isEmpty();
        pause("orders", false);
        assertThat(store().pending(Set.of("orders"))).containsExactly(SHARD);
        claim().close();
    }

    Claim claim() {
        return store().claim(SHARD, LIMITS).orElseThrow();
    }

    static List<String> texts(Claim claim) {
        return claim.events().stream().map(ClaimContract::text).toList();
    }

    static String text(Claimed claimed) {
        return claimed.event()
                .message()
                .payload()
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .orElse("");
    }

    static List<Claimed> claimed(Claim claim, String payload) {
        return claim.events().stream()
                .filter(each -> text(each).equals(payload))
                .toList();
    }
}
