package org.eeoutbox.bench.harness;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Runs paired rounds. Each round measures every side once, in the reverse order of the round before, so that drift favours none. */
@NullMarked
public final class Rounds {

    /** Measures one side. Rounds count from 0. */
    public interface Turn<T, E extends Exception> {
        void measure(T side, int round) throws E, InterruptedException;
    }

    /** One round's results of two sides. */
    public record Pair<R>(R first, R second) {}

    private Rounds() {}

    /** Runs sides that record their own figures, usually in a {@link Table}, which pairs them by round. */
    public static <T, E extends Exception> void alternate(int rounds, Collection<T> sides, Turn<T, E> turn)
            throws E, InterruptedException {
        List<T> order = new ArrayList<>(sides);
        for (int round = 0; round < rounds; round++) {
            for (T side : order) {
                turn.measure(side, round);
            }
            Collections.reverse(order);
        }
    }

    /** Runs two sides that return their figures. */
    public static <R> List<Pair<R>> paired(int rounds, Callable<R> first, Callable<R> second) throws Exception {
        List<R> firsts = new ArrayList<>();
        List<R> seconds = new ArrayList<>();
        List<Callable<Boolean>> sides = List.of(() -> firsts.add(first.call()), () -> seconds.add(second.call()));
        alternate(rounds, sides, (side, round) -> side.call());
        return IntStream.range(0, rounds)
                .mapToObj(round -> new Pair<>(firsts.get(round), seconds.get(round)))
                .toList();
    }
}
