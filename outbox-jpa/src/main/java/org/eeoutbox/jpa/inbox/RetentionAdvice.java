package org.eeoutbox.jpa.inbox;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;

/** Whether the inbox remembers events for as long as they may come again. */
final class RetentionAdvice {

    private static final String INBOX = Setting.INBOX_RETENTION.key();
    private static final String HORIZON = Setting.INBOX_REDELIVERY_HORIZON.key();
    private static final String OUTBOX = Setting.RETENTION.key();

    private RetentionAdvice() {}

    /**
     * What is too short.
     *
     * @return sentences, often none
     * @throws OutboxConfigurationException if the horizon is no duration
     */
    static List<String> of(Config config) {
        ConfigReader reader = new ConfigReader(config);
        Duration inbox = reader.get(Setting.INBOX_RETENTION).duration();
        List<String> sentences = new ArrayList<>();
        if (inbox.compareTo(reader.get(Setting.INBOX_REDELIVERY_HORIZON).duration()) < 0) {
            sentences.add(sentence(inbox, HORIZON, "the broker may deliver an event again"));
        }
        if (inbox.compareTo(reader.get(Setting.RETENTION).duration()) < 0) {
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
