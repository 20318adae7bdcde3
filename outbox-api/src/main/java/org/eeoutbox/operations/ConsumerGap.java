package org.eeoutbox.operations;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A period in which nodes without a consumer have delivered events that it takes, as in the rolling release that added it.
 *
 * @param channel as the consumer's {@code @Incoming} names it
 * @param consumer the consumer's name
 * @param type that of the events; empty if the consumer takes any, or if the command delivers several types
 * @param from since when the consumer should have got the events, by the database's clock
 * @param until when such a node has last delivered one
 * @param explanation what has happened and what to do, for people
 * @param command the line for a POSIX shell that previews the delivery of the missed events, and delivers them with
 *     {@code --yes} in place of {@code --dry-run}; empty if none can do that safely
 */
@NullMarked
public record ConsumerGap(
        String channel,
        String consumer,
        Optional<String> type,
        Instant from,
        Instant until,
        String explanation,
        Optional<String> command) {}
