package org.eeoutbox.simulation.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The consumer runs during a2, a3 and b1. */
class ReleaseOracleTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BILLING | a2 a3 b1       | ''
            BILLING | a2 a1 a3 b1 a4 | ''
            MAILER  | a2 a3 a2 b1    | ''
            BILLING | a2 a3 a2 b1    | billing has processed a2 twice.
            MAILER  | a3 b1          | mailer has missed a2.
            MAILER  | a3 a2 b1       | mailer has processed a3 before a2.
            BILLING | a2 a4 a3 b1    | billing has processed a4 before a3.
            """)
    void judgesTheEffects(Consumer consumer, String processed, String verdict) {
        ReleaseOracle oracle = new ReleaseOracle();
        oracle.expect(consumer, events("a2 a3 b1"));
        History history = new History();
        List<Effect> effects = events(processed).stream()
                .map(event -> new Effect(consumer, event, history.tick()))
                .toList();

        assertThat(oracle.violations(effects).stream().map(Violation::text).collect(Collectors.joining(" ")))
                .isEqualTo(verdict);
    }

    private static List<Event> events(String names) {
        return Stream.of(names.split(" "))
                .map(name -> new Event(
                        name,
                        name,
                        name.substring(0, 1),
                        "",
                        Event.PLACED,
                        Event.Origin.ORDERED,
                        Long.parseLong(name.substring(1))))
                .toList();
    }
}
