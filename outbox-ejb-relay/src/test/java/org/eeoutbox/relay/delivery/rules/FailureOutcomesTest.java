package org.eeoutbox.relay.delivery.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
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

/** What {@link Rules} decides for an event that keeps failing. */
class FailureOutcomesTest {

    private static final int ATTEMPTS = 3;
    private static final RetryPolicy POLICY =
            RetryPolicy.of(new RelayConfig.Retry(ATTEMPTS, Duration.ofSeconds(1), Duration.ofMinutes(5)));

    @ParameterizedTest
    @EnumSource
    void eachKindOfFailureHasItsRow(Kind kind) {
        List<String> cells = row(kind);

        assertThat(cells.get(0))
                .isEqualTo(steps(kind, EventOrigin.LOCAL, OnFailure.PARK))
                .isEqualTo(steps(kind, EventOrigin.BROKER, OnFailure.PARK));
        if (kind == Kind.CIRCUIT_OPEN || kind == Kind.FIRST_CALL) {
            return; // These occur only with parking.
        }
        assertThat(List.of(OnFailure.RETRY, OnFailure.SKIP, OnFailure.NACK))
                .allSatisfy(onFailure -> assertThat(cells.get(1)).isEqualTo(steps(kind, EventOrigin.LOCAL, onFailure)));
        assertThat(cells.subList(2, cells.size()))
                .containsExactly(
                        steps(kind, EventOrigin.BROKER, OnFailure.RETRY),
                        steps(kind, EventOrigin.BROKER, OnFailure.SKIP),
                        steps(kind, EventOrigin.BROKER, OnFailure.NACK));
    }

    /** The steps with parking, on a local channel without it, and on a broker's with retry, skip and nack. */
    private static List<String> row(Kind kind) {
        String parked = "parked, retried, quarantined";
        String forEver = "retried for ever";
        return switch (kind) {
            case FAILED -> List.of(parked, "retried, quarantined", forEver, "retried, skipped", "retried, nacked");
            case CIRCUIT_OPEN, FIRST_CALL -> List.of("parked, delayed");
            case PERMANENT -> List.of("parked, quarantined", "quarantined", forEver, "skipped", "nacked");
            case WAIT -> List.of("parked, delayed", "delayed", "delayed", "delayed", "delayed");
            case NO_TENANT -> List.of(parked, "retried, quarantined", forEver, forEver, forEver);
            case TENANT_UNAVAILABLE -> List.of("parked, delayed", "delayed", forEver, forEver, forEver);
            case OUTAGE -> List.of(forEver, forEver, forEver, forEver, forEver);
        };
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
                default -> throw new AssertionError("Unexpected action " + action.type());
            }
            if (action.givesUp()) {
                break;
            }
            counts = counts.after(failure, action);
        }
        return String.join(", ", steps);
    }
}
