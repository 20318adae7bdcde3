package org.eeoutbox.lab;

import static org.assertj.core.api.Assertions.assertThat;

import org.eeoutbox.lab.Tally.Arrival;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class TallyTest {

    private final Tally tally = new Tally();

    @Test
    void countsWhatComesAfterALaterOneOfItsAggregate() {
        add("a", 1, 3, 2);
        add("b", 1);

        assertThat(tally.events()).isEqualTo(4);
        assertThat(tally.count(Arrival.LATE)).isEqualTo(1);
    }

    @Test
    void takesACopyForNothingNew() {
        add("a", 1, 2, 1, 2, 3);

        assertThat(tally.events()).isEqualTo(3);
        assertThat(tally.count(Arrival.LATE)).isZero();
        assertThat(tally.count(Arrival.REPEATED)).isEqualTo(2);
        assertThat(tally.isInOrder()).isTrue();
    }

    @Test
    void aGapCountsAsLostUntilItIsFilled() {
        add("a", 2, 5);
        assertThat(tally.lost("a")).isEqualTo(3);
        assertThat(tally.count(Arrival.EARLY)).isEqualTo(2);
        assertThat(tally.isInOrder()).isFalse();

        add("a", 1, 3, 4);
        assertThat(tally.lost("a")).isZero();
        assertThat(tally.isInOrder()).isFalse();
    }

    @Test
    void anotherEventWithTheSameSequenceIsNoCopy() {
        add("a", 1);
        assertThat(tally.add("a", "another", 1)).isEqualTo(Arrival.LATE);
        assertThat(tally.isInOrder()).isFalse();
    }

    private void add(String aggregate, int... numbers) {
        for (int number : numbers) {
            tally.add(aggregate, aggregate + number, number);
        }
    }
}
