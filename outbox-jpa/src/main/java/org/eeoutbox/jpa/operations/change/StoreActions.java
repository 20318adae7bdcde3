package org.eeoutbox.jpa.operations.change;

import java.sql.SQLException;
import java.util.List;
import org.eeoutbox.jpa.operations.audit.Audit;
import org.eeoutbox.jpa.operations.audit.Decision;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.schema.SequenceFloor;
import org.eeoutbox.jpa.store.state.CatchUpHold;
import org.eeoutbox.operations.ConsumerPause;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.Outcome;

/** The operations on a whole channel or store. */
public final class StoreActions {

    private StoreActions() {}

    /** Pauses or resumes a channel. Resuming a parking channel that is not paused gives up its unfinished catch-up. */
    public static Outcome setPaused(Operator operator, String channel, boolean paused, Intent intent) {
        // Rejects a name that no table can hold.
        EventCriteria.in(EventState.PENDING).channel(channel);
        String action = paused ? "pause" : "resume";
        String update = paused
                ? "UPDATE outbox_channel SET paused_since = CURRENT_TIMESTAMP WHERE channel = ? AND paused_since IS NULL"
                : "UPDATE outbox_channel SET paused_since = NULL WHERE channel = ? AND paused_since IS NOT NULL";
        String state = "The channel '" + channel + "' is " + (paused ? "paused" : "not paused");
        return operator.run(action + " the channel " + channel, intent.dryRun(), session -> {
            boolean changed = session.sql().update(update, channel) > 0;
            Outcome outcome;
            if (changed) {
                outcome = new Outcome(true, state + " now." + limitation(session, channel, paused));
            } else if (!paused && new CatchUpHold(session.sql(), channel).release()) {
                outcome = new Outcome(
                        true,
                        "The unfinished catch-up no longer holds the channel '" + channel
                                + "'. New events overtake the missed ones that it has not queued.");
            } else {
                outcome = new Outcome(false, whyNot(session, channel, state));
            }
            Audit.write(session, action, intent, channel, outcome);
            return outcome;
        });
    }

    /** Why a pause or a resume has no effect although it was stored; empty if it has one. */
    private static String limitation(Session session, String channel, boolean paused) throws SQLException {
        if (!paused) {
            return session.pauseNote(channel).map(" "::concat).orElse("");
        }
        return session.isRelayPaused(channel)
                ? ""
                : " That does not stop its events, which an external reader publishes. Pause that reader instead.";
    }

    private static String whyNot(Session session, String channel, String state) throws SQLException {
        ConsumerPause pause = session.stoppedChannels().get(channel);
        if (pause != null) {
            return state + "; nothing changed. Its events wait for the paused consumer '" + pause.consumer()
                    + "', which has to be resumed by its name.";
        }
        List<String> paused = session.consumers().subscriptions().stream()
                .flatMap(row -> row.pause().stream())
                .filter(each -> each.channel().equals(channel))
                .map(ConsumerPause::consumer)
                .toList();
        if (!paused.isEmpty()) {
            return state + "; nothing changed. Its paused consumers have to be resumed by their names: "
                    + String.join(", ", paused) + ".";
        }
        List<String> channels = session.channels();
        return channels.contains(channel)
                ? state + "; nothing changed."
                : "Unknown channel '" + channel + "'. Known channels: " + channels + ".";
    }

    /** Moves all sequences above those lost in a restore. Changes two rows; each counter follows at its next event. */
    public static Outcome restartSequences(Operator operator, Intent intent) {
        return operator.run("restart the sequences", intent.dryRun(), session -> {
            String result = "Every aggregate continues at sequence " + SequenceFloor.restart(session.sql())
                    + ". Stored events keep their sequences.";
            Audit.write(session, "restart-sequences", intent, new Decision(/* done= */ true, result, null, null));
            return new Outcome(true, result);
        });
    }
}
