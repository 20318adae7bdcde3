package org.eeoutbox.relay.delivery.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.eeoutbox.relay.delivery.isolation.PoolReserve.Room;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PoolReserveTest {

    private final AtomicLong clock = new AtomicLong(-1_000);
    private final List<Integer> counts = new ArrayList<>();
    private int free;
    private final PoolReserve reserve = new PoolReserve(
            wanted -> {
                counts.add(wanted);
                return Math.min(wanted, free);
            },
            clock::get);

    private final Deque<Object> running = new ArrayDeque<>();

    private void begin() {
        running.push(new Object());
        reserve.add(running.peek());
    }

    /** Begins calls for as long as there is room, and returns their number. */
    private int fill(boolean expectedSlow, int connectionsEach) {
        int calls = 0;
        while (calls < 100) {
            reserve.count();
            if (reserve.room(expectedSlow) != Room.ENOUGH) {
                break;
            }
            begin();
            free -= connectionsEach;
            calls++;
        }
        return calls;
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 0", "1, 1, 0", "5, 3, 1", "10, 6, 2", "20, 12, 3", "32, 20, 6", "100, 88, 6"})
    void slowCallsLeaveTwoConnectionsForEveryThreeAndOtherCallsHalfOfThat(int pool, int slow, int others) {
        free = pool;

        assertThat(fill(true, 1)).isEqualTo(slow);
        assertThat(fill(false, 1)).isEqualTo(others);
    }

    @Test
    void callsThatHoldNoConnectionAreNotLimited() {
        free = 13;

        assertThat(fill(true, 0)).isEqualTo(100);
        assertThat(counts).isNotEmpty().allMatch(wanted -> wanted <= 13);
    }

    @Test
    void aCallThatEndsMakesRoomWithoutACount() {
        free = 20;
        fill(true, 1);
        counts.clear();

        reserve.remove(running.pop());

        assertThat(fill(true, 1)).isOne();
        assertThat(counts).isEmpty();
    }

    @Test
    void aCountThatFindsTooFewIsRepeatedEverMoreRarely() {
        free = 20;
        fill(true, 1);

        for (long millis : new long[] {100, 300, 900, 2_700, 8_100, 24_300, 30_000, 30_000}) {
            clock.addAndGet(Duration.ofMillis(millis).toNanos() - 1);
            assertThat(reserve.room(true)).isEqualTo(Room.NONE);
            clock.incrementAndGet();
            assertThat(reserve.room(true)).isEqualTo(Room.UNKNOWN);
            reserve.count();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "3 3 3 3, false",
        "3 3 3 3 3, true",
        "3 1 2 3 2, true",
        "1 2 3 4 5 6 7, false",
        "3 3 3 3 3 4, false",
        "3 3 3 3 3 9 3, false"
    })
    void onlyFiveCountsWithoutProgressAreAShortage(String results, boolean shortage) {
        for (int call = 0; call < 12; call++) {
            begin();
        }

        for (String result : results.split(" ", -1)) {
            free = Integer.parseInt(result);
            clock.addAndGet(Duration.ofSeconds(10).toNanos());
            reserve.count();
        }

        assertThat(reserve.room(true)).isEqualTo(Room.NONE);
        assertThat(reserve.isShort(true)).isEqualTo(shortage);
    }

    @Test
    void roomIsCountedAgainAfterTenSecondsSinceTheApplicationMayNeedMoreNow() {
        free = 20;
        begin();
        reserve.count();
        free = 0;

        clock.addAndGet(Duration.ofSeconds(10).toNanos() - 1);
        assertThat(fill(true, 0)).isOne();
        reserve.remove(running.pop());
        clock.addAndGet(Duration.ofSeconds(10).toNanos());

        assertThat(fill(true, 0)).isZero();
    }

    @Test
    void aCallThatBeginsDuringACountIsNotTakenToHoldAConnection() {
        var self = new AtomicReference<PoolReserve>();
        self.set(new PoolReserve(
                wanted -> {
                    self.get().remove("ends");
                    self.get().add("waits for a connection");
                    return wanted;
                },
                clock::get));
        self.get().add("ends");

        self.get().count();

        assertThat(self.get().room(true)).isEqualTo(Room.UNKNOWN);
    }

    @Test
    void theNextIncidentBeginsWithANewCount() {
        begin();
        reserve.count();
        assertThat(reserve.room(false)).isEqualTo(Room.NONE);

        reserve.remove(running.pop());

        assertThat(reserve.room(false)).isEqualTo(Room.UNKNOWN);
    }
}
