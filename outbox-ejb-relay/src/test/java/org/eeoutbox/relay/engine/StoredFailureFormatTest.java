package org.eeoutbox.relay.engine;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.relay.delivery.park.RecordedFailure;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Kind;
import org.eeoutbox.relay.delivery.rules.NextAction;
import org.eeoutbox.relay.engine.SendResult.Decided;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.RowFault;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exact header and columns that a failure leaves behind. Release 13 parses them. */
class StoredFailureFormatTest {

    private static final String HEADER = "outbox.failure";
    private static final String FRAME = "\n\tat shop.Billing.on(Billing.java:42)";
    private static final String STATE = "java.lang.IllegalStateException";
    private static final String PERMANENT = "org.eeoutbox.PermanentFailureException";

    private final OutboxEvent event = new InMemoryStore(System::nanoTime).append(RelayFixture.SHARD, "a");
    private final Row row = new Row(event, null);
    private final List<Throwable> classified = new ArrayList<>();
    private final Failures failures = new Failures(
            (failed, cause) -> {
                classified.add(cause);
                return Trouble.UNKNOWN;
            },
            RelayFixture.CONFIG,
            new Backoff(1, 1, () -> 0));

    @Test
    void anOrdinaryFailureIsStoredByTheRetryOfItsCopy() {
        Throwable thrown = thrown(new IllegalStateException("No tax\nrate."));

        assertThat(park(Kind.FAILED, thrown).headers())
                .isEqualTo(event.message().headers());
        assertThat(retried(thrown))
                .isEqualTo(new Columns(
                        "IllegalStateException",
                        "billing: " + STATE + ": No tax\nrate.",
                        STATE + ": No tax\n  rate." + FRAME));
    }

    @Test
    void aPermanentFailureException() {
        OutboxMessage copy = park(Kind.PERMANENT, thrown(new PermanentFailureException("No\naddress.")));

        assertThat(copy.headers()).containsEntry(HEADER, "permanent No?address.\n" + PERMANENT + FRAME);
        assertThat(quarantined(copy))
                .isEqualTo(new Columns(
                        "PermanentFailureException", "billing: " + PERMANENT + ": No?address.", PERMANENT + FRAME));
    }

    @Test
    void aPermanentFailureOfAnotherClassWithItsThrowerAndHint() {
        Throwable thrown = thrown(new IllegalStateException("No rate."));
        FailureText.blame(thrown, "shop.Upcaster");
        thrown.addSuppressed(new FailureText.Hint("It was slow."));
        String text = STATE + ": No rate. [thrown by shop.Upcaster] [It was slow.]";

        OutboxMessage copy = park(Kind.PERMANENT, thrown);

        assertThat(copy.headers()).containsEntry(HEADER, "permanent " + text + "\n" + STATE + FRAME);
        assertThat(quarantined(copy))
                .isEqualTo(new Columns("IllegalStateException", "billing: " + text, STATE + FRAME));
    }

    @Test
    void onlyAConsumersOwnAttemptStoresTheSqlState() {
        Throwable thrown = thrown(new IllegalStateException("commit", thrown(new SQLException("duplicate", "23505"))));
        String text = STATE + ": commit; root cause: java.sql.SQLException: duplicate";
        String trace = STATE + ": commit" + FRAME + "\nCaused by: java.sql.SQLException: duplicate" + FRAME;
        String bare = STATE + FRAME + "\nCaused by: java.sql.SQLException" + FRAME;

        OutboxMessage copy = park(Kind.PERMANENT, thrown);

        assertThat(retried(thrown))
                .isEqualTo(new Columns("IllegalStateException", "billing: " + text + " [SQL state 23505]", trace));
        assertThat(copy.headers()).containsEntry(HEADER, "permanent " + text + "\n" + bare);
        assertThat(quarantined(copy)).isEqualTo(new Columns("IllegalStateException", "billing: " + text, bare));
        assertThat(List.of(failures.attempt(row, thrown, false), failures.later(row, thrown, 1)))
                .extracting(Columns::of)
                .containsOnly(new Columns("IllegalStateException", text, trace));
    }

    @Test
    void aRedactedFailureHasNoMessageAnywhere() {
        Throwable redacted = RedactedException.of(thrown(new SQLException("s3cret", "23505", 7)));
        String text = "org.eeoutbox.relay.engine.RedactedException: java.sql.SQLException, SQL state 23505,"
                + " error code 7 (message withheld: the event is encrypted)";
        String bare = "java.sql.SQLException" + FRAME;

        OutboxMessage copy = park(Kind.PERMANENT, redacted);

        assertThat(retried(redacted)).isEqualTo(new Columns("SQLException", "billing: " + text, text + FRAME));
        assertThat(copy.headers()).containsEntry(HEADER, "permanent " + text + "\n" + bare);
        assertThat(quarantined(copy)).isEqualTo(new Columns("SQLException", "billing: " + text, bare));
    }

    @Test
    void aVeryLongFailureIsCut() {
        Throwable thrown = new SQLException("x".repeat(50_000), "22001");
        thrown.setStackTrace(IntStream.range(1_000, 2_000)
                .mapToObj(line -> new StackTraceElement("shop.Deep", "call", "Deep.java", line))
                .toArray(StackTraceElement[]::new));
        String text = thrown.toString();
        String bare = "java.sql.SQLException" + deepFrames(112);

        OutboxMessage copy = park(Kind.PERMANENT, thrown);

        assertThat(retried(thrown))
                .isEqualTo(new Columns(
                        "SQLException",
                        "billing: " + text.substring(0, 1_700) + " [SQL state 22001]",
                        text.substring(0, 1_000) + "..." + deepFrames(427)));
        assertThat(copy.headers()).containsEntry(HEADER, "permanent " + text.substring(0, 500) + "\n" + bare);
        assertThat(quarantined(copy))
                .isEqualTo(new Columns("SQLException", "billing: " + text.substring(0, 500), bare));
    }

    @Test
    void aRequestedWaitHasNoTrace() {
        Duration delay = Duration.ofSeconds(90);
        Failure wait = new Failure(Kind.WAIT, "billing", new RetryAfterException("Busy.", delay), delay);

        OutboxMessage copy = RecordedFailure.addTo(event.message(), wait);

        assertThat(copy.headers()).containsEntry(HEADER, "90000 Busy.");
        assertThat(recorded(copy).delay()).isEqualTo(delay);
        assertThat(stored(NextAction.Type.WAIT, recorded(copy)))
                .isEqualTo(new Columns("retry-after", "billing: org.eeoutbox.RetryAfterException: Busy.", null));
    }

    /** A copy has no trace if its headers had no room for one. An operator can also edit the header. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                                                   | PermanentFailureException | true
            org.eeoutbox.PermanentFailureException | PermanentFailureException | true
            no class!                              | PermanentFailureException | true
            shop.PermanentFailureException         | PermanentFailureException | false
            shop.Billing$Refused                   | Refused                   | false
            shop.Billing$1Local                    | Local                     | false
            shop.Billing$1                         | 1                         | false
            Ungültig                               | Ungültig                  | false
            """)
    void aStoredCopyNamesItsClassInTheFirstLineOfItsTrace(@Nullable String firstLine, String kind, boolean prefixed) {
        String trace = firstLine == null ? null : firstLine + FRAME;
        OutboxMessage copy = event.message().toBuilder()
                .header(HEADER, "permanent Refused." + (trace == null ? "" : "\n" + trace))
                .build();
        String text = (prefixed ? PERMANENT + ": " : "") + "Refused.";
        Throwable cause = recorded(copy).cause();

        assertThat(quarantined(copy)).isEqualTo(new Columns(kind, "billing: " + text, trace));
        // An application's classifier has overruled the consumer.
        assertThat(Columns.of(failures.later(row, cause, 1))).isEqualTo(new Columns(kind, text, trace));
        // The log shows these two.
        assertThat(FailureText.withRootCause(cause)).isEqualTo(text);
        assertThat(FailureText.classes(cause)).isEqualTo(kind);
    }

    @Test
    void aClassifierSeesAParkedFailureAsAPermanentFailureException() {
        OutboxMessage copy = park(Kind.PERMANENT, new IllegalStateException("No rate."));

        failures.sort(event, decision(NextAction.Type.QUARANTINE, recorded(copy)));

        assertThat(classified).hasSize(1);
        assertThat(classified.get(0))
                .isExactlyInstanceOf(PermanentFailureException.class)
                .hasMessage(STATE + ": No rate.")
                .hasNoCause();
    }

    private static Throwable thrown(Throwable failure) {
        failure.setStackTrace(
                new StackTraceElement[] {new StackTraceElement("shop.Billing", "on", "Billing.java", 42)});
        return failure;
    }

    private static String deepFrames(int printed) {
        return IntStream.range(1_000, 1_000 + printed)
                .mapToObj(line -> "\n\tat shop.Deep.call(Deep.java:" + line + ")")
                .collect(joining("", "", "\n\t... " + (1_000 - printed) + " more"));
    }

    private OutboxMessage park(Kind kind, Throwable thrown) {
        return RecordedFailure.addTo(event.message(), new Failure(kind, "billing", thrown));
    }

    private static Failure recorded(OutboxMessage copy) {
        return RecordedFailure.of(copy, "billing").orElseThrow();
    }

    private Columns retried(Throwable thrown) {
        return stored(NextAction.Type.RETRY, new Failure(Kind.FAILED, "billing", thrown));
    }

    private Columns quarantined(OutboxMessage copy) {
        return stored(NextAction.Type.QUARANTINE, recorded(copy));
    }

    private Columns stored(NextAction.Type action, Failure failure) {
        return Columns.of(failures.decided(row, decision(action, failure), false));
    }

    private static Decided decision(NextAction.Type action, Failure failure) {
        return (Decided) new NextAction(action, failure.delay(), 1, Optional.of(failure)).toResult();
    }

    /** What the store is given for its columns. */
    private record Columns(
            String errorKind, String error, @Nullable String trace) {
        static Columns of(Failed failed) {
            return new Columns(failed.kind(), failed.error(), ((Row) failed.claimed()).trace());
        }
    }

    private record Row(OutboxEvent event, @Nullable String trace) implements Claimed {
        @Override
        public Claimed withStackTrace(String stackTrace) {
            return new Row(event, stackTrace);
        }

        @Override
        public int attempts() {
            return 0;
        }

        @Override
        public Optional<RowFault> fault() {
            return Optional.empty();
        }
    }
}
