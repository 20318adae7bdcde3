package org.eeoutbox.jpa.operations.tables;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.log.LogMessage;
import org.eeoutbox.internal.operations.SubmittedForm;
import org.jspecify.annotations.Nullable;

/**
 * Logs the audit entries of one transaction once it has committed. The entries of a bulk action share a message. No message has a
 * reason, an explanation or an aggregate's id, since those may be personal data, and an erasure cannot reach a log.
 */
public final class ActionLog {

    private static final LogMessage ACTION = () -> new LogMessage.Definition(
            "org.eeoutbox.operations", 177, Level.INFO, "The operator '%s' has run '%s'%s%s.");

    private record Kind(String actor, String action, boolean done, Optional<String> channel) {}

    private final Map<Kind, List<String>> subjects = new LinkedHashMap<>();

    /** Takes note of an audit entry, given by its columns. */
    public void add(Map<String, @Nullable Object> entry, boolean done) {
        Kind kind = new Kind(
                text(entry, "actor").orElseThrow(), text(entry, "action").orElseThrow(), done, text(entry, "channel"));
        String subject = text(entry, "origin_id")
                .or(() -> text(entry, "event_id"))
                .map(id -> "event " + id)
                .or(() -> text(entry, "aggregatetype").map(type -> "an aggregate of type '" + type + "'"))
                .orElse("");
        subjects.computeIfAbsent(kind, any -> new ArrayList<>()).add(subject);
    }

    private static Optional<String> text(Map<String, @Nullable Object> entry, String column) {
        return Optional.ofNullable(entry.get(column)).map(Object::toString);
    }

    void committed() {
        if (!subjects.isEmpty()) {
            SubmittedForm.current().ifPresent(SubmittedForm::markCommitted);
        }
        subjects.forEach((kind, all) -> {
            String subject = all.size() == 1 ? all.get(0) : all.size() + " events";
            String channel = kind.channel().map(ActionLog::describe).orElse("");
            String target = subject + (subject.isEmpty() || channel.isEmpty() ? "" : " of ") + channel;
            ACTION.log(
                    kind.actor(),
                    kind.action(),
                    target.isEmpty() ? "" : " on " + target,
                    kind.done() ? "" : ", which has changed nothing");
        });
    }

    private static String describe(String channel) {
        return ParkingChannel.parse(channel)
                .map(parked -> "channel '" + parked.channel() + "' for the consumer '" + parked.consumer() + "'")
                .orElse("channel '" + channel + "'");
    }
}
