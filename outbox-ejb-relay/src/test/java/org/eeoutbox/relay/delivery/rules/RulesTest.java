package org.eeoutbox.relay.delivery.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.RetryPolicy;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Kind;
import org.eeoutbox.relay.delivery.rules.CallVerdict.NotCalled;
import org.eeoutbox.relay.engine.RelayConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The whole table, with the default of ten attempts from one second to five minutes apart, and no jitter. */
class RulesTest {

    private static final RelayConfig.Retry DEFAULTS =
            new RelayConfig.Retry(10, Duration.ofSeconds(1), Duration.ofMinutes(5));

    private static CallVerdict verdict(String name) {
        return switch (name) {
            case "DONE" -> CallVerdict.DONE;
            case "ABANDONED" -> CallVerdict.ABANDONED;
            case "CONFLICT" -> new CallVerdict.Conflict(failure(Kind.FAILED));
            case "LOST_CONNECTION" -> new CallVerdict.LostConnection(failure(Kind.FAILED));
            case "LOST_AND_WAIT" -> new CallVerdict.LostConnection(failure(Kind.WAIT));
            case "OUTAGE", "PERMANENT", "FAILED", "NO_TENANT", "WAIT" -> failure(Kind.valueOf(name));
            case "UNAVAILABLE" ->
                new Failure(Kind.TENANT_UNAVAILABLE, "billing", new IOException(), Duration.ofSeconds(7));
            case "CIRCUIT_OPEN" -> new Failure(Kind.CIRCUIT_OPEN, "billing", new IOException(), Duration.ofSeconds(7));
            default -> NotCalled.valueOf(name);
        };
    }

    private static Failure failure(Kind kind) {
        return new Failure(kind, "billing", new IOException(), Duration.ofSeconds(kind == Kind.WAIT ? 90 : 0));
    }

    /** A star stands for every value, and a plus sign separates several. */
    private static <E extends Enum<E>> List<E> each(Class<E> type, String names) {
        return Stream.of(type.getEnumConstants())
                .filter(value ->
                        names.equals("*") || List.of(names.split("\\+")).contains(value.name()))
                .toList();
    }

    /** "Before" is how often the same verdict has come already. "Used" is the number of attempts afterwards. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
            verdict          | source            | on-failure      | before | action         | delay    | used
            DONE             | *                 | *               | 0      | ACK            | PT0S     | 0
            ABANDONED        | *                 | *               | 0      | RELEASE        | PT0S     | 0
            STORE_FOUND      | *                 | *               | 0      | POSTPONE       | PT0S     | 0
            STILL_CALLED     | *                 | *               | 50     | POSTPONE       | PT1S     | 0
            HELD_BACK        | PARKED_COPY       | PARK            | 50     | POSTPONE       | PT1S     | 0
            DEFERRED         | *                 | *               | 50     | POSTPONE       | PT0S     | 0
            DIVERTED         | BROKER+LOCAL      | PARK            | 0      | PARK           | PT0S     | 0
            CIRCUIT_OPEN     | BROKER+LOCAL      | PARK            | 0      | PARK           | PT0S     | 0
            CIRCUIT_OPEN     | PARKED_COPY       | PARK            | 50     | WAIT           | PT7S     | 0
            QUEUE_DRAINS     | BROKER+LOCAL      | PARK            | 0      | POSTPONE       | PT0.004S | 0
            QUEUE_DRAINS     | BROKER+LOCAL      | PARK            | 7      | POSTPONE       | PT0.512S | 0
            QUEUE_DRAINS     | BROKER+LOCAL      | PARK            | 8      | PARK           | PT0S     | 0
            PAUSED           | BROKER+LOCAL      | PARK            | 0      | PARK           | PT0S     | 0
            PAUSED           | PARKED_COPY       | PARK            | 50     | POSTPONE       | PT1S     | 0
            PAUSED           | *                 | RETRY+SKIP+NACK | 50     | POSTPONE       | PT1S     | 0
            QUEUE_IS_BLOCKED | BROKER+LOCAL      | PARK            | 0      | PARK           | PT0S     | 0
            CONFLICT         | *                 | *               | 4      | REPEAT         | PT0S     | 0
            CONFLICT         | *                 | RETRY+SKIP+NACK | 5      | RETRY          | PT1S     | 1
            CONFLICT         | *                 | RETRY+SKIP+NACK | 6      | REPEAT         | PT0S     | 1
            CONFLICT         | BROKER+LOCAL      | PARK            | 5      | PARK           | PT0S     | 0
            LOST_CONNECTION  | *                 | *               | 0      | REPEAT         | PT0S     | 0
            LOST_CONNECTION  | *                 | RETRY+SKIP+NACK | 1      | RETRY          | PT1S     | 1
            LOST_AND_WAIT    | *                 | RETRY+SKIP+NACK | 1      | WAIT           | PT90S    | 0
            OUTAGE           | *                 | *               | 0      | WAIT_FOR_STORE | PT1S     | 0
            OUTAGE           | *                 | *               | 3      | WAIT_FOR_STORE | PT8S     | 0
            OUTAGE           | *                 | *               | 50     | WAIT_FOR_STORE | PT30S    | 0
            UNAVAILABLE      | BROKER            | RETRY+SKIP+NACK | 50     | WAIT_FOR_STORE | PT30S    | 0
            UNAVAILABLE      | LOCAL             | RETRY+SKIP+NACK | 50     | WAIT           | PT7S     | 0
            UNAVAILABLE      | PARKED_COPY       | *               | 50     | WAIT           | PT7S     | 0
            UNAVAILABLE      | BROKER+LOCAL      | PARK            | 0      | PARK           | PT0S     | 0
            WAIT             | *                 | RETRY+SKIP+NACK | 50     | WAIT           | PT90S    | 0
            WAIT             | PARKED_COPY       | PARK            | 50     | WAIT           | PT90S    | 0
            WAIT             | BROKER+LOCAL      | PARK            | 0      | PARK           | PT0S     | 0
            NO_TENANT        | BROKER            | RETRY+SKIP+NACK | 50     | WAIT_FOR_STORE | PT30S    | 0
            NO_TENANT        | LOCAL             | RETRY+SKIP+NACK | 0      | RETRY          | PT1S     | 1
            NO_TENANT        | PARKED_COPY       | PARK            | 9      | QUARANTINE     | PT0S     | 10
            NO_TENANT        | BROKER+LOCAL      | PARK            | 0      | PARK           | PT0S     | 0
            FAILED           | *                 | RETRY+SKIP+NACK | 0      | RETRY          | PT1S     | 1
            FAILED           | LOCAL+PARKED_COPY | RETRY+SKIP+NACK | 8      | RETRY          | PT256S   | 9
            FAILED           | LOCAL+PARKED_COPY | RETRY+SKIP+NACK | 9      | QUARANTINE     | PT0S     | 10
            FAILED           | BROKER            | SKIP+NACK       | 8      | RETRY          | PT256S   | 9
            FAILED           | BROKER            | SKIP            | 9      | SKIP           | PT0S     | 10
            FAILED           | BROKER            | NACK            | 9      | NACK           | PT0S     | 10
            FAILED           | BROKER            | RETRY           | 8      | RETRY          | PT30S    | 9
            FAILED           | BROKER            | RETRY           | 9      | RETRY_FOR_EVER | PT30S    | 10
            FAILED           | BROKER+LOCAL      | PARK            | 0      | PARK           | PT0S     | 0
            FAILED           | PARKED_COPY       | PARK            | 8      | RETRY          | PT256S   | 9
            FAILED           | PARKED_COPY       | PARK            | 9      | QUARANTINE     | PT0S     | 10
            PERMANENT        | LOCAL+PARKED_COPY | RETRY+SKIP+NACK | 0      | QUARANTINE     | PT0S     | 1
            PERMANENT        | BROKER            | SKIP            | 0      | SKIP           | PT0S     | 1
            PERMANENT        | BROKER            | NACK            | 0      | NACK           | PT0S     | 1
            PERMANENT        | BROKER            | RETRY           | 0      | RETRY_FOR_EVER | PT30S    | 1
            PERMANENT        | BROKER+LOCAL      | PARK            | 0      | PARK           | PT0S     | 0
            PERMANENT        | PARKED_COPY       | PARK            | 0      | QUARANTINE     | PT0S     | 1
            """)
    void theTable(
            String name, String sources, String settings, int before, NextAction.Type type, Duration delay, int used) {
        assertThat(each(EventOrigin.class, sources)).isNotEmpty();
        assertThat(each(OnFailure.class, settings)).isNotEmpty();
        CallVerdict verdict = verdict(name);
        for (EventOrigin source : each(EventOrigin.class, sources)) {
            for (OnFailure onFailure : each(OnFailure.class, settings)) {
                Rules rules = new Rules(source, onFailure, RetryPolicy.of(DEFAULTS), () -> 1);

                NextAction action = rules.decide(verdict, after(rules, verdict, before));

                assertThat(List.of(action.type(), action.delay(), action.attempts()))
                        .as("%s with %s", source, onFailure)
                        .isEqualTo(List.of(type, delay, used));
            }
        }
    }

    private static AttemptCounts after(Rules rules, CallVerdict verdict, int times) {
        AttemptCounts counts = new AttemptCounts(0, 0, 0, 0);
        for (int i = 0; i < times; i++) {
            counts = counts.after(verdict, rules.decide(verdict, counts));
        }
        return counts;
    }

    @Test
    void anAttemptIsTheLastExactlyIfItsFailureGivesTheEventUp() {
        CallVerdict failed = failure(Kind.FAILED);
        for (EventOrigin source : EventOrigin.values()) {
            for (OnFailure onFailure : OnFailure.values()) {
                Rules rules = new Rules(source, onFailure, RetryPolicy.of(DEFAULTS), () -> 1);
                for (int before = 0; before < 12; before++) {
                    AttemptCounts counts = after(rules, failed, before);
                    assertThat(rules.isLastAttempt(counts))
                            .as("%s with %s after %s", source, onFailure, before)
                            .isEqualTo(rules.decide(failed, counts).givesUp());
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "BROKER, SKIP, 0, 255",
        "BROKER, SKIP, 1, 511",
        "BROKER, NACK, 0, 255",
        "BROKER, NACK, 1, 511",
        "LOCAL, RETRY, 0, 255",
        "PARKED_COPY, PARK, 1, 511",
        "BROKER, RETRY, 1, 151"
    })
    void attemptsThatEndTakeFourToNineMinutes(EventOrigin source, OnFailure onFailure, double jitter, long seconds) {
        Rules rules = new Rules(source, onFailure, RetryPolicy.of(DEFAULTS), () -> jitter);
        CallVerdict failed = failure(Kind.FAILED);

        Duration total = IntStream.range(0, DEFAULTS.maxAttempts() - 1)
                .mapToObj(before ->
                        rules.decide(failed, after(rules, failed, before)).delay())
                .reduce(Duration.ZERO, Duration::plus);

        assertThat(total.toSeconds()).isEqualTo(seconds);
    }

    @Test
    void aConsumersOwnDelaysAreNotCutToThirtySecondsExceptInAnOutage() {
        Rules rules =
                new Rules(EventOrigin.BROKER, OnFailure.RETRY, new RetryPolicy(DEFAULTS, true, List.of()), () -> 1);
        AttemptCounts late = new AttemptCounts(1000, 1000, 0, 0);

        assertThat(rules.decide(failure(Kind.FAILED), late).delay()).isEqualTo(DEFAULTS.maxDelay());
        assertThat(rules.decide(failure(Kind.OUTAGE), late).delay()).isEqualTo(Duration.ofSeconds(30));
    }

    private static NextAction action(NextAction.Type type, CallVerdict.Kind kind, int seconds) {
        CallVerdict.Failure failure = new CallVerdict.Failure(kind, kind.name(), new IllegalStateException());
        return new NextAction(type, Duration.ofSeconds(seconds), 0, Optional.of(failure));
    }

    @Test
    void aMessageIsSkippedOnlyWhenAllItsConsumersHaveRunOutOfAttempts() {
        NextAction skip = action(NextAction.Type.SKIP, CallVerdict.Kind.PERMANENT, 0);
        NextAction retry = action(NextAction.Type.RETRY, CallVerdict.Kind.FAILED, 4);
        NextAction wait = action(NextAction.Type.WAIT, CallVerdict.Kind.WAIT, 9);

        NextAction next = Rules.combine(EventOrigin.BROKER, List.of(wait, skip, retry), true);

        assertThat(next.type()).isEqualTo(NextAction.Type.RETRY);
        assertThat(next.delay()).isEqualTo(retry.delay());
        assertThat(Rules.combine(EventOrigin.BROKER, List.of(skip, skip), true)).isEqualTo(skip);
    }
}
