package org.eeoutbox.jpa.db.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.eeoutbox.jpa.db.postgresql.LowerBounds.Look;
import org.eeoutbox.jpa.db.postgresql.LowerBounds.Slice;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.Test;

class LowerBoundsTest {

    private static final ShardId SHARD = new ShardId("orders", 3);

    private long nanos;
    private final LowerBounds bounds = new LowerBounds(() -> nanos);

    @Test
    void aBoundRisesToTheFirstEventThatIsLeft() {
        claim("s", 10, 19);
        claim("s", 20, 29);
        claim("s", 30, 39);
        assertThat(from(0)).isEqualTo(19);
        claim("s", 40, 49);
        assertThat(from(0)).isEqualTo(29);
        claim("s", 25, 49);
        assertThat(from(0)).as("one that has come late").isEqualTo(29);
    }

    @Test
    void aBoundWaitsForWhoeverMayHaveDrawnALowerPosition() {
        claim("s 1/7", 10, 19);
        claim("s 1/7 2/4", 20, 29);
        claim("s 2/4", 30, 39);
        claim("s 2/4 3/1", 40, 49);
        assertThat(from(0)).isEqualTo(0);
        claim("s 3/1", 50, 59);
        claim("s 3/1 4/1", 60, 69);
        assertThat(from(0)).isEqualTo(29);
        claim("s 4/1", 70, 79);
        assertThat(from(0)).isEqualTo(49);
    }

    @Test
    void aTransactionThatIsPreparedMeanwhileIsWaitedFor() {
        claim("s 1/7", 10, 19);
        claim("s 1/7", 20, 29);
        claim("s -1/804", 30, 39);
        claim("s -1/804", 40, 49);
        assertThat(from(0)).isZero();
        claim("s", 50, 59);
        claim("s", 60, 69);
        assertThat(from(0)).isPositive();
    }

    /** As where every transaction of the application has a second resource. */
    @Test
    void aBoundRisesThoughSomethingIsAlwaysPrepared() {
        for (int i = 1; i < 10; i++) {
            claim("s -1/" + i, 10L * i, 10L * i + 9);
        }
        assertThat(from(0)).isPositive();
    }

    @Test
    void anAnswerFromBeforeTheLastOneIsNotHeard() {
        claim("s 1/7", 10, 19);
        advance(Duration.ofSeconds(1));
        Look slow = bounds.look();
        assertThat(bounds.look()).as("while another claim asks").isNull();
        advance(Duration.ofSeconds(1));
        Look fast = bounds.look();
        bounds.looked(fast, "s 2/4");
        bounds.looked(slow, "s");
        assertThat(bounds.of(SHARD, 0).complete()).isZero();
    }

    /** With 30,000 locks on the server a look takes 35 ms. */
    @Test
    void aLookThatTakesLongIsRare() {
        Look look = bounds.look();
        advance(Duration.ofMillis(1));
        bounds.looked(look, "s");
        bounds.read(bounds.of(SHARD, 0), 1, 500);
        advance(Duration.ofMillis(50));
        Look slow = bounds.look();
        advance(Duration.ofMillis(35));
        bounds.looked(slow, "s");
        advance(Duration.ofMillis(600));
        assertThat(bounds.look()).isNull();
        advance(Duration.ofMillis(100));
        Look stalled = bounds.look();
        advance(Duration.ofMinutes(1));
        bounds.looked(stalled, "s");
        assertThat(bounds.look()).isNotNull();
    }

    @Test
    void twentyEventsASecondQueryTheWritersOnceASecond() {
        assertThat(looksInTenSeconds(1)).isEqualTo(10);
        assertThat(from(0)).isGreaterThan(150);
    }

    @Test
    void aBacklogQueriesThemTwentyTimesASecond() {
        assertThat(looksInTenSeconds(500)).isEqualTo(200);
    }

    private int looksInTenSeconds(int eventsPerClaim) {
        int looks = 0;
        for (long claim = 0; claim < 200; claim++) {
            advance(Duration.ofMillis(50));
            Look look = bounds.look();
            if (look != null) {
                looks++;
                bounds.looked(look, "s");
            }
            bounds.read(bounds.of(SHARD, 0), claim * eventsPerClaim + 1, (claim + 1) * eventsPerClaim);
        }
        return looks;
    }

    @Test
    void anotherServerEndsAllBoundsBetweenTwoQueriesOfTheWriters() {
        rise();
        assertThat(bounds.look()).isNull();
        bounds.connectedTo("s");
        assertThat(from(0)).isPositive();
        bounds.connectedTo("another");
        assertThat(from(0)).isZero();
    }

    @Test
    void eventsThatComeBackEndABound() {
        rise();
        assertThat(from(0)).isPositive();
        assertThat(from(1)).isZero();
    }

    @Test
    void anotherServerEndsAllBounds() {
        rise();
        claim("another", 1, 2);
        assertThat(from(0)).isZero();
        claim("another", 3, 4);
        claim("another", 5, 6);
        assertThat(from(0)).as("no position of the server before counts").isLessThanOrEqualTo(2);
    }

    /** As what a crash has brought back in a way that nobody thought of. */
    @Test
    void whatIsFoundBelowABoundIsReadAgain() {
        rise();
        long bound = from(0);
        assertThat(bounds.slices()).singleElement().satisfies(slice -> {
            assertThat(slice.from()).isZero();
            assertThat(slice.to()).isEqualTo(bound);
        });
        bounds.seen(bounds.slices(), Set.of(), 1);
        assertThat(from(0)).isEqualTo(bound);
        bounds.seen(bounds.slices(), Set.of(SHARD), 1);
        assertThat(from(0)).isZero();
    }

    @Test
    void slicesGoDownFromTheBoundAndAreAsLargeAsTheyAreQuick() {
        for (int i = 1; i < 5; i++) {
            claim("s", 10_000L * i, 10_000L * i + 9);
        }
        List<Long> begins = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            List<Slice> slices = bounds.slices();
            begins.add(slices.get(0).from());
            bounds.seen(slices, Set.of(), Duration.ofMillis(i == 2 ? 100 : 1).toNanos());
        }
        assertThat(from(0)).isEqualTo(20_009);
        assertThat(begins).containsExactly(19_009L, 17_009L, 13_009L, 12_009L, 10_009L, 6_009L, 0L);
        assertThat(bounds.slices()).singleElement().satisfies(slice -> {
            assertThat(slice.to()).isEqualTo(20_009);
            assertThat(slice.from()).isEqualTo(19_009);
        });
    }

    /** As at a server that is far away, with a channel that is seldom used. */
    @Test
    void neitherAQuietShardNorALongWayKeepsSlicesSmall() {
        ShardId quiet = new ShardId("notes", 0);
        bounds.looked(bounds.look(), "s");
        bounds.read(bounds.of(quiet, 0), 1, 1);
        for (int i = 1; i < 5; i++) {
            claim("s", 10_000_000L * i, 10_000_000L * i + 9);
        }
        List<Slice> slices = bounds.slices();
        assertThat(slices).hasSize(2);
        int looks = 0;
        while (slices.stream().anyMatch(slice -> slice.from() > 0)) {
            bounds.seen(slices, Set.of(), Duration.ofMillis(40).toNanos());
            slices = bounds.slices();
            looks++;
        }
        assertThat(looks).isLessThan(20);
    }

    private void rise() {
        for (int i = 1; i < 5; i++) {
            claim("s", 10L * i, 10L * i + 9);
        }
    }

    /** Some time after the one before, a claim sees who writes, and reads events from one position to another. */
    private void claim(String serverAndWriters, long first, long last) {
        advance(Duration.ofSeconds(1));
        bounds.looked(bounds.look(), serverAndWriters);
        bounds.read(bounds.of(SHARD, 0), first, last);
    }

    private long from(long number) {
        return bounds.of(SHARD, number).from();
    }

    private void advance(Duration time) {
        nanos += time.toNanos();
    }
}
