package org.eeoutbox.relay.delivery.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.RetryPolicy;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Kind;
import org.eeoutbox.relay.engine.RelayConfig;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The manual's table of what a failure does is what {@link Rules} decides. */
class FailuresPageTest {

    private static final int ATTEMPTS = 3;
    private static final RetryPolicy POLICY =
            RetryPolicy.of(new RelayConfig.Retry(ATTEMPTS, Duration.ofSeconds(1), Duration.ofMinutes(5)));

    @ParameterizedTest
    @EnumSource
    void eachKindOfFailureHasItsRow(Kind kind) throws IOException {
        List<String> cells = row(kind);

        assertThat(cells.get(0))
                .isEqualTo(steps(kind, EventOrigin.LOCAL, OnFailure.PARK))
                .isEqualTo(steps(kind, EventOrigin.BROKER, OnFailure.PARK));
        if (kind == Kind.CIRCUIT_OPEN || kind == Kind.FIRST_CALL) {
            assertThat(cells.subList(1, cells.size())).hasSize(4).containsOnly("needs `park`");
            return;
        }
        assertThat(List.of(OnFailure.RETRY, OnFailure.SKIP, OnFailure.NACK))
                .allSatisfy(onFailure -> assertThat(cells.get(1)).isEqualTo(steps(kind, EventOrigin.LOCAL, onFailure)));
        assertThat(cells.subList(2, cells.size()))
                .containsExactly(
                        steps(kind, EventOrigin.BROKER, OnFailure.RETRY),
                        steps(kind, EventOrigin.BROKER, OnFailure.SKIP),
                        steps(kind, EventOrigin.BROKER, OnFailure.NACK));
    }

    private static List<String> row(Kind kind) throws IOException {
        String label =
                switch (kind) {
                    case FAILED -> "an exception or a timeout";
                    case CIRCUIT_OPEN -> "the same while the [circuit breaker]";
                    case FIRST_CALL -> "the same in the first call of a [diverted event]";
                    case PERMANENT -> "`PermanentFailureException`";
                    case WAIT -> "`RetryAfterException`";
                    case NO_TENANT -> "a [missing or unknown tenant]";
                    case TENANT_UNAVAILABLE -> "an [unavailable tenant]";
                    case OUTAGE -> "an outage of the outbox's database";
                };
        String line = Files.readAllLines(Path.of("../docs/topics/retries.md")).stream()
                .filter(each -> each.startsWith("| " + label))
                .findFirst()
                .orElseThrow();
        List<String> cells = List.of(line.split(" ?\\| ?", -1));
        return cells.subList(2, cells.size() - 1);
    }

    /** Fails an event until it has no attempts left, and names what happens on the way. */
    private static String steps(Kind kind, EventOrigin source, OnFailure onFailure) {
        Rules rules = new Rules(source, onFailure, POLICY, () -> 1);
        Failure failure = new Failure(kind, "billing", new IOException(), Duration.ofSeconds(1));
        Set<String> steps = new LinkedHashSet<>();
        AttemptCounts counts = new AttemptCounts(0, 0, 0, 0);
        for (int call = 0; call < ATTEMPTS; call++) {
            NextAction action = rules.decide(failure, counts);
            switch (action.type()) {
                case PARK -> {
                    return "parked, " + steps(kind, EventOrigin.PARKED_COPY, onFailure);
                }
                case RETRY_FOR_EVER, WAIT_FOR_STORE -> {
                    return "retried for ever";
                }
                case RETRY -> steps.add("retried");
                case WAIT -> steps.add("delayed");
                case QUARANTINE -> steps.add("quarantined");
                case SKIP -> steps.add("skipped");
                case NACK -> steps.add("nacked");
                default -> throw new AssertionError("The page has no word for " + action.type());
            }
            if (action.givesUp()) {
                break;
            }
            counts = counts.after(failure, action);
        }
        return String.join(", ", steps);
    }
}
