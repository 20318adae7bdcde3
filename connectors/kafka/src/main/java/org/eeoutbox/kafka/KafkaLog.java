package org.eeoutbox.kafka;

import java.lang.System.Logger.Level;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.internal.log.LogMessage;

/** The log messages of incoming channels. The relay logs failed sends. */
enum KafkaLog implements LogMessage {
    ASSIGNED(520, Level.INFO, "Channel '%s' is in the Kafka group '%s', and consumes the partitions %s."),
    FAILING(521, Level.WARNING, "Channel '%s' is not receiving from Kafka, and keeps trying: %s"),
    RECOVERED(522, Level.INFO, "Channel '%s' is receiving from Kafka again."),
    DEAD(523, Level.ERROR, "Channel '%s' has stopped receiving from Kafka: %s"),
    REREADING(524, Level.WARNING, "Channel '%s' will read the record at offset %d of %s again, because %s."),
    UNCOMMITTED(
            525,
            Level.WARNING,
            "Channel '%s' could not commit its offsets in %s, so finished events may come again: %s"),
    STILL_RUNNING(
            526,
            Level.WARNING,
            "Channel '%s' gives up the partitions %s while calls are still running. Their next owner repeats these events."),
    UNREADABLE(527, Level.WARNING, "Channel '%s' cannot deserialize the record at offset %d of %s, and retries it."),
    TOPIC_RECREATED(
            528,
            Level.WARNING,
            "Channel '%s' finds that the topic '%s' was deleted and created again, and reads the new one from its beginning."),
    TRUNCATED(
            529,
            Level.WARNING,
            "Channel '%s' was at offset %d of %s, which Kafka no longer has because the log was truncated or replaced. It goes"
                    + " on at offset %d."),
    WITHOUT_GROUP(530, Level.INFO, "Channel '%s' is in no Kafka group, and consumes all partitions: %s."),
    NEVER_A_RECORD(
            531,
            Level.WARNING,
            "Channel '%s' has waited for %d minutes on partitions of the topic '%s' that have never had a record. If you expect"
                    + " records, check the name: by default, Kafka creates the topic that a consumer asks for.");

    @SuppressWarnings("ImmutableEnumChecker") // A record of immutable values.
    private final Definition definition;

    KafkaLog(int id, Level level, String format) {
        definition = new Definition("org.eeoutbox.kafka", id, level, format);
    }

    /** The text that follows a failure in a message. It is empty if the failure has no cause, or quotes it. */
    static String rootCause(Throwable failure) {
        String root =
                Causes.of(failure).reduce(failure, (outer, inner) -> inner).toString();
        return failure.toString().contains(root) ? "" : " Root cause: " + root;
    }

    @Override
    public Definition definition() {
        return definition;
    }
}
