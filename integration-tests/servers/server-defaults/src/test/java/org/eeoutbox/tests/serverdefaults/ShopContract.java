package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Adds what needs a server: EJBs, batches and its log. */
abstract class ShopContract extends ShopFailures {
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
            // A call that queues behind a batch's deadlock with the singleton can exceed WildFly's access timeout.
            // It is then parked and retried, and the tally shows that it has had one effect.
            "channel, aggregateid, sequence FROM outbox_published WHERE channel NOT LIKE 'calls-singleton@%'",
            "channel, sequence, attempts FROM outbox_quarantine");

    /** Whether the provider is Hibernate rather than EclipseLink. */
    abstract boolean isHibernate();

    /** EclipseLink has one by default, and Hibernate has none. */
    boolean expectsSharedCache() {
        return !isHibernate();
    }

    void assertThatAPropagatedTransactionRollsBack() {
        both().forEach(each -> each.fire(Channel.PROPAGATED));

        assertNotes(Channel.PROPAGATED, "retried");
        assertMails(Channel.PROPAGATED, "1", "1");
    }

    @Test
    void theSharedCacheIsAsExpected() {
        assertThat(sharedCache).isEqualTo(expectsSharedCache());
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
    void tablesAreEqual() {
        for (Channel channel : Channel.values()) {
            both().forEach(each -> each.awaitDrained(channel));
        }
        assertThat(TABLES)
                .allSatisfy(columns -> assertThat(batches.database.rows("SELECT " + columns))
                        .containsExactlyInAnyOrderElementsOf(singly.database.rows("SELECT " + columns)));
    }

    @ParameterizedTest
    @MethodSource("org.eeoutbox.tests.serverdefaults.Channel#backlogs")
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
}
