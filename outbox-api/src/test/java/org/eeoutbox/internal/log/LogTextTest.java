package org.eeoutbox.internal.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class LogTextTest {

    @Test
    void aMessageRoundsItsDurations() {
        LogMessage message = () -> new LogMessage.Definition("org.eeoutbox.log-test", 1, Level.INFO, "%s");

        Map.of(
                        "PT0S", "0 ms",
                        "PT0.689264792S", "689 ms",
                        "PT1.5S", "1.5 s",
                        "PT1.967642612S", "2 s",
                        "PT5.4S", "5 s",
                        "PT30S", "30 s",
                        "PT90S", "1.5 min",
                        "PT1H", "1 h",
                        "P365D", "365 d")
                .forEach((duration, text) ->
                        assertThat(message.format(Duration.parse(duration))).isEqualTo("OUTBOX-1 " + text));
    }

    @Test
    void oneTakesTheSingular() {
        assertThat(LogText.count(1, "attempt")).isEqualTo("1 attempt");
        assertThat(LogText.count(3, "attempt")).isEqualTo("3 attempts");
    }

    @Test
    void otherArgumentsKeepTheirType() {
        LogMessage message = () -> new LogMessage.Definition("org.eeoutbox.log-test", 1, Level.INFO, "%d of %s");

        assertThat(message.format(7L, null)).isEqualTo("OUTBOX-1 7 of null");
    }
}
