package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the shop's tables hold on any platform and through any channel. The values follow from shop.sql and the consumers' code. */
abstract class ShopEffects extends Platform {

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
    void eventsThatAConsumerFires() {
        both().forEach(each -> each.awaitDrained(Channel.FORWARDS));
        assertRows(Channel.FORWARDED, "SELECT total FROM account WHERE id = 5", "123456");
    }

    @Test
    void jsonNode() {
        assertEachNote(Channel.JSON_NODE, "{\"total\":42}");
    }

    void assertRows(Channel channel, String query, String... expected) {
        for (Application each : both()) {
            each.awaitDrained(channel);
            assertThat(each.database.rows(query)).as("%s: %s", each.name, query).containsExactly(expected);
        }
    }

    void assertNotes(Channel channel, String... expected) {
        assertRows(channel, "SELECT seen FROM note WHERE consumer = '" + channel.id() + "' ORDER BY event", expected);
    }

    void assertEachNote(Channel channel, String expected) {
        assertRows(
                channel,
                "SELECT event, seen FROM note WHERE consumer = '" + channel.id() + "' ORDER BY event",
                Stream.of(numbers(channel.events))
                        .map(number -> number + " " + expected)
                        .toArray(String[]::new));
    }

    void assertMails(Channel channel, String... expected) {
        both().forEach(each ->
                assertThat(each.mails(channel)).as("mails of %s", each.name).containsExactly(expected));
    }

    static String[] numbers(int last) {
        return IntStream.rangeClosed(1, last).mapToObj(Integer::toString).toArray(String[]::new);
    }
}
