package org.eeoutbox.internal.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class LogTest {

    private static final String NAME = "org.eeoutbox.log-test";
    private static final String FORGED = "it's {0}\r\nSEVERE\u2028\u0085";

    private final Logger platform = Logger.getLogger(NAME);

    @Test
    void textStaysOnItsLineHoweverItIsLogged() {
        List<String> lines = new ArrayList<>();
        platform.setFilter(entry -> !lines.add(entry.getMessage()));
        System.Logger logger = Log.named(NAME);
        LogMessage message = () -> new LogMessage.Definition(NAME, 1, Level.WARNING, "%s");

        logger.log(Level.WARNING, FORGED);
        logger.log(Level.WARNING, FORGED, new IllegalStateException());
        logger.log(Level.WARNING, "{0}", FORGED);
        logger.log(Level.WARNING, () -> FORGED);
        message.log(FORGED);
        message.log(new IllegalStateException(), FORGED);
        message.limited(new LogLimiter(() -> 0), "kind", null, FORGED);

        assertThat(lines).hasSize(7).allSatisfy(line -> assertThat(line).endsWith("it's {0}??SEVERE??"));
    }
}
