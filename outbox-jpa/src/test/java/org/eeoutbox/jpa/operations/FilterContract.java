package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.jpa.operations.FilterFixture.MARCH_1;
import static org.eeoutbox.jpa.operations.FilterFixture.queues;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.internal.operations.Filters;
import org.eeoutbox.internal.operations.Finder;
import org.eeoutbox.jpa.operations.FilterFixture.Queue;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.operations.AffectedConsumers;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import org.eeoutbox.operations.Repair;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each command changes exactly the rows that its preview names, and those are the ones in the tables below. {@link FilterFixture}
 * explains the letters. Their four groups are orders of acme, orders of globex, payments of acme and payments of globex.
 */
@NullMarked
abstract class FilterContract {

    /** The filters, the failed events that they select, the published ones that they replay, and the unpublished ones that they discard. */
    private static final String FILTERS = """
            all                                            | BSbs BSbs BSbs BSbs | ebs ebs ebs ebs | BSbs BSbs BSbs BSbs
            channel=orders                                 | bs   bs   -    -    | ebs ebs -   -   | bs   bs   -    -
            channel=orders parked                          | BSbs BSbs -    -    | ebs ebs -   -   | BSbs BSbs -    -
            channel=order parked                           | -    -    -    -    | -   -   -   -   | -    -    -    -
            channel=orders@billing                         | B    B    -    -    | B   B   -   -   | B    B    -    -
            channel=orders@billing parked                  | B    B    -    -    | B   B   -   -   | B    B    -    -
            channel=payments@shipping parked               | -    -    S    S    | -   -   S   S   | -    -    S    S
            channel=orders@bill parked                     | -    -    -    -    | -   -   -   -   | -    -    -    -
            channel=orders@billing consumer=billing        | B    B    -    -    | B   B   -   -   | B    B    -    -
            channel=orders@billing consumer=shipping       | -    -    -    -    | -   -   -   -   | -    -    -    -
            channel=orders@billing parked tenant=globex    | -    B    -    -    | -   B   -   -   | -    B    -    -
            consumer=billing                               | Bb   Bb   Bb   Bb   | B   B   B   B   | B    B    B    B
            consumer=bill                                  | -    -    -    -    | -   -   -   -   | -    -    -    -
            channel=orders consumer=billing                | Bb   Bb   -    -    | B   B   -   -   | B    B    -    -
            channel=payments consumer=shipping parked      | -    -    Ss   Ss   | -   -   S   S   | -    -    S    S
            tenant=acme                                    | BSbs -    BSbs -    | ebs -   ebs -   | BSbs -    BSbs -
            tenant=acm                                     | -    -    -    -    | -   -   -   -   | -    -    -    -
            tenant=globex consumer=shipping                | -    Ss   -    Ss   | -   S   -   S   | -    S    -    S
            tenant=acme channel=payments                   | -    -    bs   -    | -   -   ebs -   | -    -    bs   -
            tenant=acme channel=payments consumer=billing  | -    -    Bb   -    | -   -   B   -   | -    -    B    -
            tenant=acme id=42                              | BS   -    BS   -    | e   -   e   -   | BS   -    BS   -
            id=globex/43                                   | -    b    -    b    | -   b   -   b   | -    b    -    b
            id=42                                          | -    -    -    -    | -   -   -   -   | -    -    -    -
            aggregate=cart                                 | s    s    s    s    | s   s   s   s   | s    s    s    s
            type=paid                                      | bs   bs   bs   bs   | bs  bs  bs  bs  | bs   bs   bs   bs
            type=placed consumer=billing                   | B    B    B    B    | B   B   B   B   | B    B    B    B
            from=2                                         | -    BSbs -    BSbs | -   ebs -   ebs | -    BSbs -    BSbs
            until=2 channel=orders consumer=shipping       | Ss   -    -    -    | S   -   -   -   | S    -    -    -
            error=Timeout                                  | Bb   Bb   Bb   Bb   |                 |
            error=Timeout consumer=shipping                | -    -    -    -    |                 |
            """;

    /** The channel, tenant, aggregate and consumer that an operator names, and the one queue that they mean. */
    private static final String TARGETS = """
            orders           acme   order 42 billing  | B - - -
            orders           globex order 42 shipping | - S - -
            payments         acme   order 42 shipping | - - S -
            payments         globex order 42 billing  | - - - B
            orders@billing   acme   order 42 billing  | B - - -
            orders@billing   globex order 42 -        | - B - -
            orders           acme   order 43 billing  | b - - -
            payments         globex cart  44 shipping | - - - s
            payments         acme   order 43 -        | - - b -
            """;

    /** The channel and tenant whose order 42 is erased, and the queues that this deletes. */
    private static final String ERASURES = """
            orders            acme   | eBS - - -
            orders@billing    acme   | B   - - -
            payments@shipping globex | -   - - S
            """;

    private static final Intent WHY = Intent.because("OPS-17");

    private FilterFixture fixture;
    private OutboxOperations operations;
    private OutboxInspection inspection;
    private Map<AggregateKey, Set<String>> before;

    /** The tables exist. */
    abstract DataSource owner();

    /** Connects with the roles of an operator who may erase. */
    abstract DataSource operator();

    @BeforeEach
    void fill() throws SQLException {
        Schema schema = new Schema(owner(), Schema.Mode.VALIDATE, TableNames.DEFAULT);
        fixture = new FilterFixture(owner(), schema);
        fixture.fill();
        before = fixture.snapshot();
        OperationsDatabase database = new OperationsDatabase(operator(), schema);
        operations = database.as("alice", true);
        inspection = database.inspectAs("alice");
    }

    static Stream<Arguments> quarantined() {
        return rows(FILTERS, 1);
    }

    static Stream<Arguments> published() {
        return rows(FILTERS, 2);
    }

    static Stream<Arguments> unpublished() {
        return rows(FILTERS, 3);
    }

    static Stream<Arguments> targets() {
        return rows(TARGETS, 1);
    }

    static Stream<Arguments> erasures() {
        return rows(ERASURES, 1);
    }

    static Stream<Arguments> commandsOnTargets() {
        return Stream.of("release", "skip", "discard", "republish", "repair")
                .flatMap(command -> targets().map(row -> Arguments.of(command, row.get()[0], row.get()[1])));
    }

    /** Only these queues have a published event that one consumer alone has processed. */
    static Stream<Arguments> parkedTargets() {
        return targets().filter(row -> queues((String) row.get()[1]).get(0).isParked());
    }

    @ParameterizedTest
    @MethodSource("quarantined")
    @Tag("guard")
    void discardDeletesWhatFindLists(String filters, String expected) throws SQLException {
        EventCriteria criteria = criteria(filters, EventState.QUARANTINED);
        assertFinds(criteria, expected);

        assertBulk(intent -> operations.discard(criteria, intent, step -> {}), expected);

        assertRows(expected, 2, List.of());
    }

    @ParameterizedTest
    @MethodSource("quarantined")
    void republishRetriesWhatFindLists(String filters, String expected) throws SQLException {
        EventCriteria criteria = criteria(filters, EventState.QUARANTINED);
        assertFinds(criteria, expected);

        assertBulk(intent -> operations.republish(criteria, intent, step -> {}), expected);

        assertRows(expected, 2, List.of("waiting"));
    }

    @ParameterizedTest
    @MethodSource("unpublished")
    @Tag("guard")
    void besideARelayDiscardEmptiesTheSelectedQueues(String filters, String expected) throws SQLException {
        EventCriteria criteria = criteria(filters, EventState.WAITING);
        int count = 3 * queues(expected).size();
        fixture.addPending();

        try (BusyRelay relay = fixture.startRelay()) {
            for (Intent intent : List.of(WHY.asDryRun(), WHY)) {
                assertThat(operations
                                .discardUnpublished(criteria, intent, step -> {})
                                .outcome())
                        .isEqualTo(new BulkOutcome(count, count, Map.of()));
            }
            assertThat(relay.drain()).isEmpty();
        }

        Map<AggregateKey, Set<String>> after = fixture.snapshot();
        for (Queue queue : queues("BSbs BSbs BSbs BSbs")) {
            assertThat(after.get(queue.key()))
                    .as("%s", queue)
                    .filteredOn(row -> !row.startsWith("blocked"))
                    .hasSize(queues(expected).contains(queue) ? 1 : 4);
        }
        assertRows(expected, 1, List.of("published"));
    }

    @ParameterizedTest
    @MethodSource("quarantined")
    @Tag("guard")
    void besideARelayRetryDeliversTheSelectedQueues(String filters, String expected) throws SQLException {
        EventCriteria criteria = criteria(filters, EventState.WAITING);
        fixture.addPending();
        fixture.backOff();

        try (BusyRelay relay = fixture.startRelay()) {
            Outcome preview = operations.retry(criteria, WHY.asDryRun());
            assertThat(relay.drain()).isEmpty();

            assertThat(operations.retry(criteria, WHY)).isEqualTo(preview);
            assertThat(relay.drain())
                    .containsExactlyInAnyOrderElementsOf(queues(expected).stream()
                            .flatMap(queue -> Stream.of(2, 3, 4).map(queue::rowId))
                            .toList());
        }
    }

    @ParameterizedTest
    @MethodSource("published")
    void replayRepeatsWhatItsDryRunCounts(String filters, String expected) throws SQLException {
        EventCriteria criteria = criteria(filters, EventState.PUBLISHED);

        assertBulk(intent -> operations.replay(criteria, intent, step -> {}), expected);

        assertRows(expected, 1, List.of("published", "waiting"));
    }

    @ParameterizedTest
    @MethodSource("quarantined")
    void thePreviewNamesTheConsumersOfEachChannel(String filters, String expected) {
        Map<String, List<String>> consumers = new HashMap<>();
        for (Queue queue : queues(expected)) {
            consumers.put(
                    queue.key().channel(),
                    queue.isParked() ? List.of(queue.consumer()) : List.of("billing", "shipping"));
        }

        List<AffectedConsumers> affected = inspection.affectedConsumers(criteria(filters, EventState.QUARANTINED));

        assertThat(affected)
                .allMatch(AffectedConsumers::complete)
                .map(each -> Map.entry(each.channel(), each.consumers()))
                .containsExactlyInAnyOrderElementsOf(consumers.entrySet());
    }

    @ParameterizedTest
    @MethodSource("commandsOnTargets")
    void aCommandOnOneEventChangesOneQueueAndNamesItsConsumers(String command, String target, String expected)
            throws SQLException {
        String[] words = target.split(" +", -1);
        Queue queue = queues(expected).get(0);
        Finder finder = new Finder(operations, inspection);
        AggregateKey named = AggregateKey.ofTenant(words[1], words[0], words[2], words[3]);
        UUID event = queue.eventId(2);
        boolean byConsumer = !words[4].equals("-");
        AggregateKey key = byConsumer ? finder.key(named, words[4]) : named;
        UUID id = byConsumer
                ? finder.row(Optional.of(event), event.toString(), words[4]).id()
                : queue.rowId(2);

        String explanation = assertOne(
                intent -> switch (command) {
                    case "release" -> operations.release(key, intent);
                    case "skip" -> operations.skip(key, id, intent);
                    case "discard" -> operations.discard(id, intent);
                    case "republish" -> operations.republish(id, intent);
                    default ->
                        operations.repair(id, Repair.payload(new byte[] {1}).withContentType("text/csv"), intent);
                },
                expected);

        for (String consumer : List.of("billing", "shipping")) {
            assertThat(explanation.contains("'" + consumer + "'"))
                    .as("%s is named in: %s", consumer, explanation)
                    .isEqualTo(!queue.isParked() || queue.consumer().equals(consumer));
        }
    }

    @ParameterizedTest
    @MethodSource("parkedTargets")
    void reprocessReachesOneConsumer(String target, String expected) throws SQLException {
        Queue queue = queues(expected).get(0);

        assertThat(operations
                        .reprocess(queue.eventId(1), queue.consumer(), WHY.asDryRun())
                        .explanation())
                .as(target)
                .startsWith("The consumer '" + queue.consumer() + "' will process event " + queue.eventId(1));
        assertChanged("- - - -");

        operations.reprocess(queue.eventId(1), queue.consumer(), WHY);
        assertChanged(expected);
    }

    @ParameterizedTest
    @MethodSource("erasures")
    @Tag("guard")
    void eraseDeletesWhatItsDryRunCounts(String target, String expected) throws SQLException {
        String[] words = target.split(" +", -1);
        AggregateKey key = AggregateKey.ofTenant(words[1], words[0], "order", "42");

        Map<String, Long> preview = operations.erase(key, true, WHY.asDryRun()).rows();
        assertThat(preview)
                .containsEntry("outbox_published", (long) queues(expected).size());
        assertChanged("- - - -");

        assertThat(operations.erase(key, true, WHY).rows()).isEqualTo(preview);
        assertChanged(expected);
        assertThat(fixture.snapshot().keySet()).doesNotContainAnyElementsOf(keys(expected));
    }

    private void assertFinds(EventCriteria criteria, String expected) {
        assertThat(operations.find(criteria, 100, Optional.empty()).events())
                .map(EventInfo::aggregate)
                .containsExactlyInAnyOrderElementsOf(keys(expected));
    }

    private void assertBulk(Function<Intent, BulkOutcome> command, String expected) throws SQLException {
        int count = queues(expected).size();
        BulkOutcome all = new BulkOutcome(count, count, Map.of());

        assertThat(command.apply(WHY.asDryRun())).isEqualTo(all);
        assertChanged("- - - -");

        assertThat(command.apply(WHY)).isEqualTo(all);
        assertChanged(expected);
    }

    /** Returns the explanation, which preview and result share. */
    private String assertOne(Function<Intent, Outcome> command, String expected) throws SQLException {
        Outcome preview = command.apply(WHY.asDryRun());
        assertThat(preview.done()).as(preview.explanation()).isTrue();
        assertChanged("- - - -");

        assertThat(command.apply(WHY)).isEqualTo(preview);
        assertChanged(expected);
        return preview.explanation();
    }

    private void assertChanged(String expected) throws SQLException {
        assertThat(fixture.changedSince(before)).containsExactlyInAnyOrderElementsOf(keys(expected));
    }

    /** Checks which tables have the event with a sequence, in each of some queues. */
    private void assertRows(String expected, int sequence, List<String> tables) throws SQLException {
        Map<AggregateKey, Set<String>> after = fixture.snapshot();
        for (Queue queue : queues(expected)) {
            List<String> places = after.getOrDefault(queue.key(), Set.of()).stream()
                    .filter(row -> row.contains(queue.rowId(sequence).toString()) && !row.startsWith("blocked"))
                    .map(row -> row.substring(0, row.indexOf(' ')))
                    .toList();
            assertThat(places).as("%s", queue).isEqualTo(tables);
        }
    }

    private static List<AggregateKey> keys(String letters) {
        return queues(letters).stream().map(Queue::key).toList();
    }

    /** The first column of a table with another one, unless that is empty. */
    private static Stream<Arguments> rows(String table, int column) {
        return table.lines()
                .map(line -> line.split("\\|", -1))
                .filter(cells -> !cells[column].isBlank())
                .map(cells -> Arguments.of(cells[0].strip(), cells[column].strip()));
    }

    /** Builds the criteria as outboxctl and the console do. Times are days of March, and a replay always needs them. */
    private static EventCriteria criteria(String filters, EventState state) {
        Map<String, String> given = new HashMap<>();
        if (state == EventState.PUBLISHED) {
            given.putAll(Map.of("from", "1", "until", "3"));
        }
        for (String filter : filters.split(" ", -1)) {
            String[] parts = filter.split("=", -1);
            given.put(parts[0], parts[parts.length - 1]);
        }
        Function<String, Optional<String>> text = name -> Optional.ofNullable(given.get(name));
        Function<String, Optional<Instant>> time =
                name -> text.apply(name).map(day -> MARCH_1.plus(Duration.ofDays(Long.parseLong(day) - 1)));
        return new Filters(
                        text.apply("tenant"),
                        text.apply("channel"),
                        text.apply("consumer"),
                        given.containsKey("parked"),
                        text.apply("aggregate"),
                        text.apply("id"),
                        text.apply("type"),
                        text.apply("error"),
                        time.apply("from"),
                        time.apply("until"))
                .in(state);
    }
}
