package org.eeoutbox.operations;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * One entry of the audit log.
 *
 * @param id the entry's own id
 * @param at when it was written, by the database's clock
 * @param actor who acted
 * @param action such as {@code repair}, {@code pause} or {@code reveal}
 * @param reason the actor's reason
 * @param channel the affected channel, if any
 * @param aggregate the affected aggregate, if any
 * @param eventId the affected event, if any
 * @param detail what was done, or why nothing was
 */
@NullMarked
public record AuditEntry(
        UUID id,
        Instant at,
        String actor,
        String action,
        String reason,
        Optional<String> channel,
        Optional<AggregateKey> aggregate,
        Optional<UUID> eventId,
        Optional<String> detail) {}
