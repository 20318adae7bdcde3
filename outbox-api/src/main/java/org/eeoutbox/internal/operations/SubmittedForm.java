package org.eeoutbox.internal.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.OutboxInspection;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets a form of the console run once, on whichever node it arrives. The primary key of the action's first audit entry is derived from
 * the form's id, so a second submission's transaction rolls back. Confined to the request's thread.
 *
 * <p>A redirect after the POST would stop neither a second click nor the reload of a page that streams its progress, and a used
 * token would need a session. The audit log is shared by all nodes, and commits with the change.
 */
@NullMarked
public final class SubmittedForm {

    /** The outbox's own {@link OutboxInspection} is one. */
    public interface AuditEntries {

        /**
         * Reads one entry.
         *
         * @param id its primary key
         * @return empty if there is none
         */
        Optional<AuditEntry> auditEntry(UUID id);
    }

    private static final ScopedValue<SubmittedForm> CURRENT = ScopedValue.newInstance();

    private final UUID entryId;
    private @Nullable UUID skippedPage;
    private boolean committed;

    /**
     * Describes a submission.
     *
     * @param id equal for all submissions of one form, and for no others
     */
    public SubmittedForm(String id) {
        UUID hash = UUID.nameUUIDFromBytes(id.getBytes(UTF_8));
        // The leading zeros sort it before its transaction's other entries, whose ids begin with the time.
        entryId = new UUID(hash.getMostSignificantBits() & 0xFFFF_FFFF_FFFFL, hash.getLeastSignificantBits());
    }

    /** {@return the form whose action this thread is running, until that has committed an audit entry} */
    public static Optional<SubmittedForm> current() {
        return CURRENT.isBound() && !CURRENT.get().committed ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    /**
     * Runs an action as this form's.
     *
     * @param action throws if the form has run before
     * @param <T> the type of its result
     * @return its result
     */
    public <T> T run(Supplier<T> action) {
        return ScopedValue.where(CURRENT, this).call(action::get);
    }

    /** {@return the primary key for the first audit entry} */
    public UUID entryId() {
        return entryId;
    }

    /** Notes that the first audit entry has been committed. */
    public void markCommitted() {
        committed = true;
    }

    /**
     * Names one transaction of an action that a further submission is to complete.
     *
     * @param first the page's first event
     * @param last its last one
     * @return what runs that page once
     */
    public SubmittedForm page(UUID first, UUID last) {
        return new SubmittedForm(entryId + "/" + first + "/" + last);
    }

    /**
     * Notes that another submission has run a page.
     *
     * @param page a result of {@link #page}
     */
    public void skip(SubmittedForm page) {
        skippedPage = page.entryId;
    }

    /**
     * Looks for another submission's work.
     *
     * @param inspection of the action's store
     * @return its first audit entry, or that of the last page that this one has skipped
     */
    public Optional<AuditEntry> earlierRun(OutboxInspection inspection) {
        return !committed && inspection instanceof AuditEntries entries
                ? entries.auditEntry(skippedPage == null ? entryId : skippedPage)
                : Optional.empty();
    }
}
