package org.eeoutbox.jpa.inbox;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ConfigReader;

/** Whether the inbox remembers events for as long as they may come again. */
final class RetentionAdvice {

    private static final String INBOX = "outbox.inbox.retention";
    private static final String HORIZON = "outbox.inbox.redelivery-horizon";
    private static final String OUTBOX = "outbox.retention";

    private RetentionAdvice() {}

    /**
     * What is too short.
     *
     * @return sentences, often none
     * @throws OutboxConfigurationException if the horizon is no duration
     */
    static List<String> of(Config config) {
        ConfigReader reader = new ConfigReader(config);
        Duration inbox = reader.duration(INBOX, Duration.ofDays(14));
        List<String> sentences = new ArrayList<>();
        if (inbox.compareTo(reader.duration(HORIZON, Duration.ZERO)) < 0) {
            sentences.add(sentence(inbox, HORIZON, "the broker may deliver an event again"));
        }
        if (inbox.compareTo(reader.duration(OUTBOX, Duration.ofDays(1))) < 0) {
            sentences.add(sentence(inbox, OUTBOX, "an operator may publish an event again"));
        }
        return sentences;
    }

    private static String sentence(Duration inbox, String key, String what) {
        return INBOX + " is " + inbox + ", shorter than " + key + ": " + what
                + " after its id has expired from the inbox, so it is processed twice. Make " + INBOX
                + " the longer one.";
    }
}
