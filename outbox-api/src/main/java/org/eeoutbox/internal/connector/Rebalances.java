package org.eeoutbox.internal.connector;

import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Follows the rebalances of a connector whose messages do not name their {@link Assignment}. A thread-safe CDI bean. */
public interface Rebalances {

    /**
     * Gives the way to find the assignment under which a channel's message was read.
     *
     * @param attributes those of the channel, by bare name
     * @return empty if the channel's rebalances are not followed; the function gives {@code null} for a partition that no
     *     group has assigned
     */
    Optional<Function<Object, @Nullable Assignment>> assignments(Function<String, Optional<String>> attributes);
}
