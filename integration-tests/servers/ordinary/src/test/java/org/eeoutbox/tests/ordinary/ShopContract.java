package org.eeoutbox.tests.ordinary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the shop's tables hold after its traffic. The values follow from shop.sql and the consumers' code. */
abstract class ShopContract extends Platform {
    private static final Pattern FALLBACK = Pattern.compile("OUTBOX-346.*? consumer '([^']+)'");

    /** Leaves out the ids that are generated. */
    private static final List<String> TABLES = List.of(
            "* FROM account",
            "* FROM purchase",
            "* FROM basket",
            "basket_id, article FROM item",
            "amount FROM payment",
            "fee FROM card_payment",
            "reminders FROM transfer",
            "* FROM contract",
            "* FROM parcel",
            "* FROM stock",
            "* FROM tally",
            "consumer, event, seen FROM note",
            "* FROM coupon",
            "* FROM redemption",
            "channel, aggregateid, sequence FROM outbox_published",
            "channel, sequence, attempts FROM outbox_quarantine");

    /** Whether the provider is Hibernate rather than EclipseLink. */
    abstract boolean isHibernate();

    /** EclipseLink has one by default, and Hibernate has none. */
    boolean expectsSharedCache() {
        return !isHibernate();
    }

    @Test
    void theSharedCacheIsAsExpected() {
        assertThat(sharedCache).isEqualTo(expectsSharedCache());
    }

    @Test
    void eagerRelation() {
        assertRows(Channel.PURCHASES, "SELECT total FROM account WHERE id = 1", "20");
    }

    @Test
    void collectionWithCascadeAndOrphans() {
        assertNotes(
                Channel.COLLECTIONS,
                "[1]",
                "[1, 2]",
                "[2, 3]",
                "[2, 3, 4]",
                "[2, 3, 4, 5]",
                "[3, 4, 5, 6]",
                "[3, 4, 5, 6, 7]");
        assertRows(
                Channel.COLLECTIONS,
                "SELECT article FROM item WHERE article < 100 ORDER BY 1",
                "3",
                "4",
                "5",
                "6",
                "7");
    }

    @Test
    void lazyRelation() {
        assertNotes(Channel.LAZY, "1/2", "2/3", "3/4", "4/5", "5/6", "6/7");
        assertRows(Channel.LAZY, "SELECT visits FROM basket WHERE id = 2", "6");
        assertRows(Channel.LAZY, "SELECT count(*) FROM item WHERE basket_id = 2", "7");
    }

    @Test
    void cascadedRemoval() {
        assertNotes(Channel.REMOVALS, "5", "4", "3", "2", "1");
        assertRows(Channel.REMOVALS, "SELECT id FROM basket WHERE id > 10", "16");
        assertRows(Channel.REMOVALS, "SELECT article FROM item WHERE article > 300", "316");
    }

    @Test
    void inheritance() {
        assertRows(
                Channel.INHERITANCE,
                "SELECT amount, fee FROM payment JOIN card_payment USING (id) ORDER BY 1",
                "10 25",
                "30 15",
                "50 5");
        assertRows(
                Channel.INHERITANCE,
                "SELECT amount, reminders FROM payment JOIN transfer USING (id) ORDER BY 1",
                "20 4",
                "40 2",
                "60 0");
    }

    @Test
    void version() {
        assertRows(Channel.VERSIONS, "SELECT edits, version FROM contract WHERE id = 'edited'", "10 10");
    }

    @Test
    void optimisticForceIncrement() {
        assertRows(Channel.INCREMENTS, "SELECT version FROM contract WHERE id = 'optimistic-increment'", "10");
    }

    @Test
    void optimisticLock() {
        assertRows(Channel.OPTIMISTIC, "SELECT version FROM contract WHERE id = 'optimistic'", "0");
    }

    @Test
    void pessimisticLocks() {
        assertRows(
                Channel.LOCKS,
                "SELECT id, edits, version FROM contract WHERE id LIKE 'pessimistic%' ORDER BY 1",
                "pessimistic 10 10",
                "pessimistic-increment 0 10");
    }

    @Test
    void versionsThatTheProviderChooses() {
        String rows = " FROM contract WHERE id IN ('edited-increment', 'flushed') ORDER BY id";
        both().forEach(each -> each.awaitDrained(Channel.OPTIMISTIC));
        assertRows(Channel.FLUSHES, "SELECT edits" + rows, "10", "20");
        assertThat(batches.database.rows("SELECT id, version" + rows))
                .isEqualTo(singly.database.rows("SELECT id, version" + rows));
    }

    @Test
    void entityListeners() {
        assertRows(
                Channel.LISTENERS,
                "SELECT id, scans, revision FROM parcel ORDER BY 1",
                "1 1 2",
                "2 1 2",
                "3 1 2",
                "4 1 2",
                "5 0 1",
                "100 5 5");
    }

    @Test
    void jdbcBesideEntities() {
        assertNotes(Channel.JDBC, "1", "3", "7", "15", "31", "63");
        assertRows(Channel.JDBC, "SELECT quantity FROM stock", "63");
    }

    @Test
    void bulkUpdatesBesideEntities() {
        assertNotes(Channel.BULK, "100", "110", "120", "130", "140", "150");
        assertRows(Channel.BULK, "SELECT total FROM tally WHERE id = 'bulk'", "160");
    }

    @Test
    void caughtNoResultException() {
        assertNotes(Channel.NO_RESULT, "3 6", "1 4 7", "2 5 8");
    }

    @Test
    void callThatOutlastsItsClaim() {
        assertEachNote(Channel.SLOW_CALL, "invoice");
    }

    @Test
    void requestScopedBean() {
        assertEachNote(Channel.REQUEST_SCOPED, "2");
    }

    @Test
    void transactionScopedBean() {
        assertEachNote(Channel.TRANSACTION_SCOPED, "2");
    }

    @Test
    void inProgressObserver() {
        assertEachNote(Channel.IN_PROGRESS, "invoice checked");
    }

    @Test
    void beforeCompletionObserver() {
        assertEachNote(Channel.BEFORE_COMPLETION, "invoice approved");
    }

    @Test
    void slowAfterSuccessObserver() {
        assertEachNote(Channel.AFTER_SUCCESS, "invoice");
        assertMails(Channel.AFTER_SUCCESS, numbers(40));
    }

    @Test
    void afterCompletionObserverWithTheRequestContext() {
        assertEachNote(Channel.AFTER_COMPLETION, "invoice");
        assertMails(Channel.AFTER_COMPLETION, numbers(5));
    }

    @Test
    void afterFailureObserverIsNotCalled() {
        assertEachNote(Channel.AFTER_FAILURE, "invoice");
        assertMails(Channel.AFTER_FAILURE);
    }

    @Test
    void statelessConsumer() {
        assertRows(Channel.STATELESS, "SELECT total FROM account WHERE id = 2", "55");
    }

    @Test
    void caughtExceptionOfAStatelessBean() {
        assertNotes(Channel.CALLS_STATELESS, "credited", "credited", "credited", "credited", "refused", "refused");
        assertRows(Channel.CALLS_STATELESS, "SELECT total FROM account WHERE id = 3", "10");
    }

    @Test
    void singletonConsumer() {
        assertRows(Channel.SINGLETON, "SELECT total FROM tally WHERE id = 'singleton'", "100");
    }

    @Test
    void singletonConsumerWithAReadLock() {
        assertRows(Channel.READ_SINGLETON, "SELECT total FROM account WHERE id = 4", "55");
    }

    @Test
    void consumerThatCallsASingleton() {
        assertRows(Channel.CALLS_SINGLETON, "SELECT total FROM tally WHERE id = 'calls-singleton'", "100");
    }

    @Test
    void eventsThatAConsumerFires() {
        both().forEach(each -> each.awaitDrained(Channel.FORWARDS));
        assertRows(Channel.FORWARDED, "SELECT total FROM account WHERE id = 5", "123456");
    }

    /** The last of the ten events has the duplicate. MySQL undoes only that statement, and PostgreSQL the transaction. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void caughtDuplicateKey(boolean inBatches) {
        Application application = inBatches ? batches : singly;
        application.awaitDrained(Channel.DUPLICATES);
        Database database = application.database;
        int effects = database.isPostgres() ? 9 : 10;
        assertThat(database.rows("SELECT event FROM redemption ORDER BY 1")).containsExactly(numbers(effects));
        assertThat(database.rows("SELECT sequence FROM outbox_published WHERE channel = 'duplicates' ORDER BY 1"))
                .containsExactly(numbers(effects));
        assertThat(database.rows(
                        "SELECT sequence, attempts, error FROM outbox_quarantine WHERE channel = 'duplicates'"))
                .hasSize(10 - effects)
                .allSatisfy(row -> assertThat(row).startsWith("10 1 ").contains("ON CONFLICT DO NOTHING"));
    }

    @Test
    void serializationFailureWithoutTheInbox() {
        assertRows(Channel.CONFLICTS, "SELECT attempts FROM outbox_quarantine WHERE channel = 'conflicts'", "1");
        assertMails(Channel.CONFLICTS, "1");
    }

    @Test
    void aFailureKeepsTheConsumersFrame() {
        singly.awaitDrained(Channel.CONFLICTS);
        assertThat(singly.database.rows("SELECT stack_trace FROM outbox_quarantine WHERE channel = 'conflicts'"))
                .singleElement()
                .asString()
                .containsPattern("\tat org.eeoutbox.tests.ordinary.shop.Statements.\\w+\\(Statements.java:\\d+\\)");
    }

    @Test
    void reprocessRepeatsOneEffect() {
        for (Application each : both()) {
            each.fire(Channel.REPROCESSED);
            each.awaitDrained(Channel.REPROCESSED);
            OutboxOperations operations = each.database.operations();
            EventCriteria published = EventCriteria.in(EventState.PUBLISHED).channel("reprocessed");
            UUID second = operations.find(published, 10, Optional.empty()).events().stream()
                    .filter(event -> event.sequence().orElseThrow() == 2)
                    .findFirst()
                    .orElseThrow()
                    .id();

            Outcome outcome = operations.reprocess(second, "reprocessed", Intent.because("OPS-19"));

            assertThat(outcome.done()).as(outcome.explanation()).isTrue();
            each.awaitDrained("reprocessed@reprocessed");
            assertThat(each.database.rows("SELECT event FROM note WHERE consumer = 'reprocessed' ORDER BY 1"))
                    .containsExactly("1", "2", "2", "3");
        }
    }

    @Test
    void tablesAreEqual() {
        for (Channel channel : Channel.values()) {
            both().forEach(each -> each.awaitDrained(channel));
        }
        assertThat(TABLES)
                .allSatisfy(columns -> assertThat(batches.database.rows("SELECT " + columns))
                        .containsExactlyInAnyOrderElementsOf(singly.database.rows("SELECT " + columns)));
    }

    @ParameterizedTest
    @MethodSource("org.eeoutbox.tests.ordinary.Channel#backlogs")
    void eventsShareTransactionsOnlyInBatches(Channel channel) {
        both().forEach(each -> each.awaitDrained(channel));
        assertThat(singly.database.transactions(channel))
                .hasSize(channel.events)
                .doesNotHaveDuplicates();
        List<String> transactions = batches.database.transactions(channel);
        assertThat(transactions).hasSize(channel.events);
        if (channel.fallsBack(isHibernate())) {
            assertThat(transactions).as(channel.id()).doesNotHaveDuplicates();
        } else {
            // There is one, unless a busy machine lets the first claim end before its batch begins.
            assertThat(Set.copyOf(transactions)).as(channel.id()).hasSizeLessThanOrEqualTo(channel.events / 2);
        }
    }

    @Test
    void eachFallbackIsReportedOnce() {
        assertThat(FALLBACK.matcher(String.join("\n", healthyLog)).results().map(match -> match.group(1)))
                .containsExactlyInAnyOrderElementsOf(Stream.of(Channel.values())
                        .filter(channel -> channel.fallsBack(isHibernate()))
                        .map(Channel::id)
                        .toList());
    }

    @Test
    void transactionsWithOneEventLogNothing() {
        assertRows(Channel.ORDERS, "SELECT count(*) FROM note WHERE consumer = 'orders' AND event > 0", "100");
        assertThat(ordersLog).isEmpty();
    }

    @Test
    void healthyBacklogsLogNothingButFallbacks() {
        assertThat(backlogLog)
                .filteredOn(line -> !FALLBACK.matcher(line).find())
                .isEmpty();
    }

    private void assertRows(Channel channel, String query, String... expected) {
        for (Application each : both()) {
            each.awaitDrained(channel);
            assertThat(each.database.rows(query)).as("%s: %s", each.name, query).containsExactly(expected);
        }
    }

    private void assertNotes(Channel channel, String... expected) {
        assertRows(channel, "SELECT seen FROM note WHERE consumer = '" + channel.id() + "' ORDER BY event", expected);
    }

    private void assertEachNote(Channel channel, String expected) {
        assertRows(
                channel,
                "SELECT event, seen FROM note WHERE consumer = '" + channel.id() + "' ORDER BY event",
                Stream.of(numbers(channel.events))
                        .map(number -> number + " " + expected)
                        .toArray(String[]::new));
    }

    private void assertMails(Channel channel, String... expected) {
        both().forEach(each ->
                assertThat(each.mails(channel)).as("mails of %s", each.name).containsExactly(expected));
    }

    private static String[] numbers(int last) {
        return IntStream.rangeClosed(1, last).mapToObj(Integer::toString).toArray(String[]::new);
    }
}
