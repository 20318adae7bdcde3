package org.eeoutbox.operations;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * A consumer that an operator has {@linkplain OutboxOperations#pauseConsumer paused}.
 *
 * @param channel as its {@code @Incoming} names it
 * @param consumer its name
 * @param since when it was paused, by the database's clock
 * @param actor who has paused it
 * @param reason as that operator gave it
 */
@NullMarked
public record ConsumerPause(String channel, String consumer, Instant since, String actor, String reason) {}
