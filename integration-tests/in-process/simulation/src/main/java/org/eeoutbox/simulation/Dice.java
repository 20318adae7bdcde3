package org.eeoutbox.simulation;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Random choices that a seed and a purpose determine, so that one thread's choices do not shift another's. */
final class Dice {

    private final SplittableRandom random;

    Dice(long seed, String purpose) {
        random = new SplittableRandom(new SplittableRandom(seed).nextLong() + purpose.hashCode());
    }

    boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    /** Both bounds are included. */
    int between(int least, int most) {
        return random.nextInt(least, most + 1);
    }

    @SafeVarargs
    final <T> T of(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    <T> Optional<T> among(List<T> choices) {
        return choices.isEmpty() ? Optional.empty() : Optional.of(choices.get(random.nextInt(choices.size())));
    }
}
