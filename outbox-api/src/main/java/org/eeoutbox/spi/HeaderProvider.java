package org.eeoutbox.spi;

import java.util.Map;
import java.util.Set;
import org.eeoutbox.OutboxMessage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Adds context, such as the tenant, to every fired event and appended message. Implement it in any number of CDI beans.
 *
 * <p>Called inside {@code fire} or {@code append}, on the caller's thread, so it can use request-scoped beans where the
 * caller can. It must be thread-safe. Headers are never encrypted.
 */
@NullMarked
@FunctionalInterface
public interface HeaderProvider {

    /**
     * Supplies the headers of one event. The event's own header of the same name wins. If this method throws, returns an
     * invalid header or contradicts another provider, the event is refused with an
     * {@link org.eeoutbox.OutboxMessageException}.
     *
     * @param message the event, without the headers of any provider
     * @return values by name, as for {@link org.eeoutbox.EventHeader#value}; null values are omitted
     */
    Map<String, ? extends @Nullable String> headers(OutboxMessage message);

    /**
     * Selects the headers that are {@linkplain OutboxMessage.Builder#extension CloudEvents extensions} too.
     *
     * @return their names; none by default
     */
    default Set<String> extensions() {
        return Set.of();
    }
}
