package org.eeoutbox.internal.log;

import java.util.Objects;
import java.util.stream.Stream;

/** Walks the causes of a failure. */
public final class Causes {

    /** A chain of causes may be circular. */
    private static final int MAX_LENGTH = 100;

    private Causes() {}

    /**
     * Lists a failure and its causes.
     *
     * @param failure the outermost exception
     * @return it and its causes, from the outside in; at most 100
     */
    public static Stream<Throwable> of(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_LENGTH);
    }
}
