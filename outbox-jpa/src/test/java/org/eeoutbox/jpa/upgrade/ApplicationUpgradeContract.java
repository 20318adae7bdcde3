package org.eeoutbox.jpa.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.lang.annotation.RetentionPolicy;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.jpa.capture.ScheduledRows;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.ParkedEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Today's store and operations carry on with the parked copies, scheduled events and retention rules since the third release.
 * An aggregate's id names the state that it was in. ReleasedParkingTest delivers the copies to consumers.
 */
abstract class ApplicationUpgradeContract extends TenantUpgradeContract {

    private static final String BILLING = "payments@billing";

    ApplicationUpgradeContract(String product) {
        super(product);
    }

    @java.lang.annotation.Retention(RetentionPolicy.RUNTIME)
    @ParameterizedTest
    @MethodSource("releasesWithParking")
    @interface WithParking {}

    static Stream<Release> releasesWithParking() {
        return Release.since(Release.THIRD);
    }

    private void restoreApplication(Release release) throws Exception {
        restore(release, "application");
    }

    @WithParking
    void operatorsFindParkedCopiesByTheirOriginalIds(Release release) throws Exception {
        restoreApplication(release);

        assertThat(Stream.of("pending 2", "retry 2", "quarantined 2", "quarantined 5", "skipped 2", "discarded 2")
                        .flatMap(name -> operations.parked(idOf(name)).stream()))
                .map(copy -> copy.event().aggregate().id(), copy -> copy.event().state(), ParkedEvent::consumer)
                .containsExactly(
                        tuple("pending", EventState.PENDING, "billing"),
                        tuple("retry", EventState.WAITING, "billing"),
                        tuple("quarantined", EventState.QUARANTINED, "billing"),
                        tuple("quarantined", EventState.WAITING, "billing"),
                        tuple("skipped", EventState.QUARANTINED, "billing"));
        assertThat(operations.parked("42")).map(ParkedEvent::channel).containsExactly("partner");
    }

    @WithParking
    @Tag("guard")
    void parkedCopiesAreClaimedInOrderWithTheReleasesSkipsAndRepairs(Release release) throws Exception {
        restoreApplication(release);

        // The numbers in brackets are the copy's own sequence and its predecessor, which leaves out the skipped ones.
        assertThat(payments())
                .containsExactly(
                        "delivered 2 [1 after 0]",
                        "delivered 3 [2 after 1]",
                        "discarded 3 [2 after 0]",
                        "discarded 4 [3 after 2]",
                        "pending 2 [1 after 0]",
                        "pending 3 [2 after 1]",
                        "repaired 2 by an operator [1 after 0]",
                        "repaired 3 [2 after 1]",
                        "repaired 4 [3 after 2]",
                        "retry 2 [1 after 0]",
                        "retry 3 [2 after 1]",
                        "skipped 3 [2 after 0]",
                        "skipped 4 [3 after 2]",
                        "twice 4 [3 after 0]");

        republishQuarantine();
        assertThat(payments())
                .containsExactly(
                        "gap 3 [1 after 0]",
                        "quarantined 2 [1 after 0]",
                        "quarantined 3 [2 after 1]",
                        "quarantined 4 [3 after 2]",
                        "quarantined 5 [4 after 3]",
                        "quarantined 6 [5 after 4]",
                        "skipped 2 [1 after 0]",
                        "skipped-last 2 [1 after 0]");
    }

    @WithParking
    void operatorsDiscardAndEraseParkedCopies(Release release) throws Exception {
        restoreApplication(release);

        UUID poison = operations.parked(idOf("quarantined 2")).get(0).event().id();
        assertThat(operations.discard(poison, INTENT).done()).isTrue();
        assertThat(payments()).containsSequence("quarantined 3 [2 after 0]", "quarantined 4 [3 after 2]");

        assertThat(operations
                        .erase(new AggregateKey("orders", "order", "encrypted"), true, INTENT)
                        .done())
                .isTrue();
        assertThat(Stream.of(EventState.values()).flatMap(state -> find(state).stream()))
                .map(event -> event.aggregate().id())
                .contains("key-7")
                .doesNotContain("encrypted");
    }

    @WithParking
    void parkedForeignAndEncryptedRecordsAreWhole(Release release) throws Exception {
        restoreApplication(release);
        republishQuarantine();

        List<OutboxMessage> foreign = messages("partner@Importer");
        assertThat(foreign)
                .map(OutboxMessage::aggregateId, message -> message.payload().orElseThrow())
                .containsExactly(
                        tuple("key-7", new byte[] {0, (byte) 0xc3, (byte) 0xff}),
                        tuple("key-7", "behind".getBytes(UTF_8)),
                        tuple("key-8", TEXT.getBytes(UTF_8)),
                        tuple("without key", "keyless".getBytes(UTF_8)));
        assertThat(foreign.get(0).headers())
                .containsAllEntriesOf(Map.of(
                        "outbox.header.1", "odd+name=" + TEXT,
                        "outbox.raw.0", "signature:/wA=",
                        "outbox.raw.1", "hop:YQ==",
                        "outbox.raw.2", "hop:Yg==",
                        "outbox.offset", "1"));

        assertThat(messages("orders@Mailer"))
                .map(message ->
                        new String(rotatedKeys().reveal(message.payload().orElseThrow()), UTF_8))
                .containsExactly(
                        "{\"id\":\"encrypted\",\"secret\":\"" + TEXT + " 1\"}",
                        "{\"id\":\"encrypted\",\"secret\":\"" + TEXT + " 2\"}");
    }

    @WithParking
    void scheduledEventsArePublishedWhenDueAndStayCancellableUntilThen(Release release) throws Exception {
        restoreApplication(release);
        assertThat(scheduled()).containsExactlyInAnyOrder("due", "later", "cancellable");

        assertThat(messages("deadlines")).map(OutboxMessage::aggregateId).containsExactly("due");
        assertThat(cancel("due")).isZero();
        assertThat(cancel("cancellable")).isOne();
        assertThat(scheduled()).containsExactly("later");
    }

    @WithParking
    void theRetentionRulesOfOtherApplicationsKeepTheirRows(Release release) throws Exception {
        restoreApplication(release);
        List<String> tables = List.of("published", "audit", "inbox", "inbox_sequence");
        List<Long> before = tables.stream().map(this::count).toList();

        retain(Duration.ofHours(1));
        assertThat(tables.stream().map(this::count)).isEqualTo(before);

        // The archive of the application accounting has not had the history.
        removeRules("aggregatetype <> 'outbox.archive'");
        retain(Duration.ofHours(1));
        assertThat(count("audit") + count("inbox")).isZero();
        assertThat(count("published")).isEqualTo(before.get(0));

        removeRules("aggregatetype = 'outbox.archive'");
        retain(Duration.ofHours(1));
        assertThat(count("published")).isZero();
    }

    private static String idOf(String payment) {
        return UUID.nameUUIDFromBytes(payment.getBytes(UTF_8)).toString();
    }

    private List<String> payments() {
        return claimed(BILLING)
                .map(copy -> new String(copy.message().payload().orElseThrow(), UTF_8).split("\"", -1)[3] + " ["
                        + copy.sequence().orElseThrow() + " after "
                        + copy.previousSequence().orElseThrow() + "]")
                .toList();
    }

    private List<OutboxMessage> messages(String channel) {
        return claimed(channel).map(OutboxEvent::message).toList();
    }

    /** The sort is stable: each aggregate's events stay in the order of their claims. */
    private Stream<OutboxEvent> claimed(String channel) {
        return publish(Set.of(channel)).stream()
                .sorted(Comparator.comparing(event -> event.message().aggregateId()));
    }

    private List<String> scheduled() {
        return operations
                .find(EventCriteria.in(EventState.WAITING).scheduled(), 100, Optional.empty())
                .events()
                .stream()
                .map(event -> event.aggregate().id())
                .toList();
    }

    private int cancel(String id) {
        return new ScheduledRows(new TransactionSql.ByConnection(application), schema)
                .delete(new AggregateKey("deadlines", "order", id), "overdue");
    }

    private void removeRules(String condition) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("DELETE FROM outbox_inbox_sequence WHERE consumer = '' AND " + condition);
        }
    }
}
