package org.eeoutbox.bench.cli;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;

/** A command of {@code bin/bench}. Its options are validated before anything is built, and {@code call} returns its exit code. */
@NullMarked
public interface Subcommand extends Callable<Integer> {

    /** Throws an {@link IllegalArgumentException} with a message for the user if the options cannot work. */
    default void validate() {}

    /** The Maven modules to build besides the benchmarks themselves. */
    default List<String> modules() {
        return List.of();
    }

    /** The files without which the build counts as failed. A peer that fails to build is only left out. */
    default List<String> artifacts() {
        return List.of();
    }

    /** The options of the measuring JVM. */
    default List<String> jvmOptions() {
        return List.of("-Xmx512m");
    }

    /** Refuses an option's values unless they are all known. */
    static void requireKnown(String option, Collection<String> values, List<String> known) {
        for (String value : values) {
            if (!known.contains(value)) {
                throw new IllegalArgumentException(
                        option + " takes any of " + String.join(",", known) + "; not '" + value + "'");
            }
        }
    }
}
