package org.eeoutbox.bench.contenders;

import java.util.OptionalLong;

/** A contender with an application in front of it that writes events. */
public interface Writing extends Contender {

    /**
     * Commits transactions and returns after the last.
     *
     * @param first the number of the first event; each has its number in its payload
     * @param phase how many, and how fast
     * @return a line for each, in the order of their numbers: the microseconds since 1970 at which it had committed
     */
    String write(int first, Traffic.Phase phase);

    /** The process of the application server that writes, if one does. */
    default OptionalLong serverPid() {
        return OptionalLong.empty();
    }
}
