package org.eeoutbox.jpa.operations.change;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.eeoutbox.internal.log.ShellWord;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.store.copies.RequestRows;
import org.eeoutbox.jpa.store.rollout.RolloutTable;
import org.eeoutbox.jpa.store.state.CatchUpHold;
import org.eeoutbox.jpa.store.state.CatchUpHold.Holder;
import org.eeoutbox.operations.EventCriteria;
import org.jspecify.annotations.NullMarked;

/**
 * One run's use of a {@link CatchUpHold}. A killed run cannot be told from a slow one, so the run that began last has the hold, and
 * ends it.
 *
 * @param earlier the unfinished run from which this one has taken the hold
 */
@NullMarked
record HoldOfRun(String channel, Holder own, Optional<Holder> earlier) {

    /** Begins the hold on a consumer's parking channel. */
    static HoldOfRun begin(Session session, String channel, EventCriteria criteria, Set<String> types)
            throws SQLException {
        String source = criteria.channel().orElseThrow();
        session.lockAgainstOperators(source);
        session.lockAgainstOperators(channel);
        new RequestRows(session.sql(), channel).register(source);
        CatchUpHold hold = new CatchUpHold(session.sql(), channel);
        Optional<Holder> earlier = hold.holder();
        Instant now = session.sql().now();
        Holder own = new Holder(now, session.actor(), options(criteria, types, now));
        hold.take(own);
        return new HoldOfRun(channel, own, earlier);
    }

    /** Empty if {@code outboxctl catch-up} cannot express the selection, since a printed command must never select more. */
    private static String options(EventCriteria criteria, Set<String> selected, Instant now) {
        Set<String> types = criteria.type().map(Set::of).orElse(selected);
        if (RolloutTable.selectsSingleEvents(criteria) || !(selected.isEmpty() || selected.containsAll(types))) {
            return "";
        }
        StringBuilder options = new StringBuilder();
        new TreeSet<>(types).forEach(type -> options.append("--type=" + ShellWord.of(type) + " "));
        Instant from = criteria.from().filter(Instant.EPOCH::isBefore).orElse(Instant.EPOCH);
        Instant until = criteria.until().filter(now::isAfter).orElse(now);
        return options + "--from=" + from + " --until=" + until;
    }

    /** Begins the hold again if another run or an operator has ended it. The caller has locked the channel. */
    void renew(Session session) throws SQLException {
        CatchUpHold hold = new CatchUpHold(session.sql(), channel);
        if (hold.holder().isEmpty()) {
            hold.take(own);
        }
    }

    /** Ends the hold, unless a later run has it. */
    boolean finish(Session session) throws SQLException {
        return isOwn(session) && new CatchUpHold(session.sql(), channel).release();
    }

    /** Leaves the hold as this run has found it. */
    boolean undo(Session session) throws SQLException {
        boolean released = finish(session);
        if (released && earlier.isPresent()) {
            new CatchUpHold(session.sql(), channel).take(earlier.get());
        }
        return released;
    }

    private boolean isOwn(Session session) throws SQLException {
        session.lockAgainstOperators(channel);
        return new CatchUpHold(session.sql(), channel).holder().equals(Optional.of(own));
    }
}
