package org.eeoutbox.console;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.eeoutbox.OutboxException;
import org.eeoutbox.internal.operations.PrivilegeReport;

/** Tells operators that the database would deny their actions, before they try one. Thread-safe. */
final class PrivilegeNotices {

    /** The check takes a few dozen statements, and the overview refreshes itself. */
    static final Duration MAX_AGE = Duration.ofMinutes(1);

    private record Key(String store, String role) {}

    private record Entry(Optional<String> missing, long readAt) {}

    private final Map<Key, Entry> entries = new ConcurrentHashMap<>();
    private final LongSupplier nanoClock;

    PrivilegeNotices(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** The eraser's role is for selected users, so only the forms of an erasure mention it. */
    Optional<String> on(ConsoleRoute page, String store, Backend backend) {
        Optional<String> notice = missing(new Key(store, "outbox_operator"), backend);
        return page == OperatorAction.ERASE || page == OperatorAction.ERASE_EVENT
                ? notice.or(() -> missing(new Key(store, "outbox_eraser"), backend))
                : notice;
    }

    private Optional<String> missing(Key key, Backend backend) {
        Entry entry = entries.get(key);
        if (entry == null || nanoClock.getAsLong() - entry.readAt >= MAX_AGE.toNanos()) {
            entry = new Entry(read(key.role, backend), nanoClock.getAsLong());
            entries.put(key, entry);
        }
        return entry.missing;
    }

    private static Optional<String> read(String role, Backend backend) {
        try {
            return backend.inspection instanceof PrivilegeReport report
                    ? report.missingPrivileges(role)
                    : Optional.empty();
        } catch (OutboxException e) {
            // The page itself reports an unavailable database, and must not fail for a notice.
            return Optional.empty();
        }
    }
}
