package org.eeoutbox.tests.reprocess;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.operations.ConsumerGap;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.OutboxOperations;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Releases that add a consumer or rename a channel. */
@NullMarked
abstract class ReleaseContract extends Releases {
    private static final Path PAGE = Path.of("../../../docs/operations/releases.md");
    private static final String MISSED = "OUTBOX-386";
    private static final String UNSERVED = "OUTBOX-387";

    private static List<Placed> orders(int from, int until) {
        return IntStream.range(from, until).mapToObj(i -> new Placed("" + i)).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"retry", "park"})
    void thePrintedCommandDeliversWhatANewConsumerHasMissed(String onFailure) throws Exception {
        settings.put("outbox.consumer.orders.on-failure", onFailure);
        Release old = deploy(Placed.class, Billing.class);
        old.fire(orders(-5, 0));
        assertThat(effects("billing")).hasSize(5);
        Release next = deployIdle(Placed.class, Billing.class, Mailer.class);
        next.fire(orders(0, 53));
        assertThat(effects("mailer")).isEmpty();
        stop(old);
        Deployed.eventually(() -> !logged(MISSED).isEmpty());
        next.node().startHeartbeats();
        next.fire(orders(53, 100));
        assertThat(effects("mailer")).hasSize(47);
        next.check();

        String status = paste("outboxctl status");
        String command = status.substring(status.indexOf("outboxctl replay")).strip();
        assertThat(status)
                .containsPattern("Nodes without the consumer 'mailer' .* channel 'orders' between 2\\S+ and 2");
        assertThat(logged(MISSED))
                .as("once on each node")
                .hasSize(2)
                .last()
                .asString()
                .endsWith(command);
        paste(command);

        assertThat(effects("mailer")).hasSize(100).doesNotHaveDuplicates().doesNotContain("mailer -1");
        assertThat(effects("billing")).hasSize(105);
        assertThat(inspection.consumerGaps()).isEmpty();
    }

    @Test
    void theManualsWayMissesNothing() throws Exception {
        List<String> commands = Pattern.compile("`(outboxctl (?:pause|resume) [^`]+)`")
                .matcher(Files.readString(PAGE))
                .results()
                .map(match -> match.group(1))
                .toList();
        Release old = deploy(Placed.class, Billing.class);
        old.fire(orders(-5, 0));
        assertThat(effects("billing")).hasSize(5);

        paste(commands.get(0));
        Release next = deploy(Placed.class, Billing.class, Mailer.class, Printer.class);
        old.fire(orders(0, 50));
        next.fire(orders(50, 100));
        old.check();
        stop(old);
        paste(commands.get(1));

        assertThat(effects("mailer")).hasSize(100).doesNotHaveDuplicates();
        assertThat(effects("printer")).hasSize(100);
        assertThat(effects("billing")).hasSize(105);
        assertNoGap(next);
    }

    @Test
    void aRestartWithANewConsumerIsNoGap() throws SQLException {
        Release old = deploy(Placed.class, Billing.class);
        old.fire(orders(0, 5));
        assertThat(effects("billing")).hasSize(5);
        stop(old);
        Release next = deploy(Placed.class, Billing.class, Mailer.class);
        next.fire(orders(5, 10));

        assertThat(effects("mailer")).hasSize(5);
        assertNoGap(next);
    }

    @Test
    void otherApplicationsAndNodesOfTheSameReleaseAreNoGap() throws SQLException {
        Release shop = deploy(Placed.class, Billing.class);
        deployIdle(Placed.class, Billing.class);
        Release onAnotherChannel = deploy(Sold.class, SalesBilling.class);
        deployIdle(Sent.class, ParcelMailer.class);
        shop.fire(orders(0, 5));
        onAnotherChannel.fire(List.of(new Sold("5")));

        assertThat(effects("billing")).hasSize(6);
        assertNoGap(shop);
        assertNoGap(onAnotherChannel);
    }

    @Test
    void aRemovedConsumerIsNoGap() throws SQLException {
        deployIdle(Placed.class, Billing.class, Mailer.class);
        Release next = deploy(Placed.class, Billing.class);
        next.fire(orders(0, 5));

        assertThat(effects("billing")).hasSize(5);
        assertNoGap(next);
    }

    private void assertNoGap(Release release) {
        release.check();
        assertThat(inspection.consumerGaps()).isEmpty();
        assertThat(logged(MISSED)).isEmpty();
    }

    @Test
    void noCommandIsGivenThatWouldRepeatAnEffect() throws SQLException {
        List<ConsumerGap> gaps = gapsBeside(
                deploy(Placed.class, Billing.class), Placed.class, Billing.class, Mailer.class, Printer.class);

        assertThat(gaps).hasSize(2).allMatch(gap -> gap.command().isEmpty());
        assertThat(gaps)
                .map(ConsumerGap::explanation)
                .anyMatch(text -> text.matches(".*'Printer'.*outboxctl reprocess.*"))
                .anyMatch(text -> text.matches(".*'mailer'.*effects of another consumer.*"));
    }

    @Test
    void aRenamedConsumerGetsNoCommand() throws SQLException {
        ConsumerGap gap = gapsBeside(deploy(Placed.class, Billing.class), Placed.class, Mailer.class)
                .get(0);

        assertThat(gap.explanation()).contains("'billing' instead");
        assertThat(gap.command()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"outbox.retention, 0, no history", "outbox.inbox.mailer.order, reject-late, order=warn"})
    void aSettingThatHindersTheReplayIsNamed(String key, String value, String advice) throws SQLException {
        Release old = deploy(Placed.class, Billing.class);
        settings.put(key, value);

        assertThat(gapsBeside(old, Placed.class, Billing.class, Mailer.class)
                        .get(0)
                        .explanation())
                .contains(advice);
    }

    @Test
    void aNewTypeOfAConsumerIsAGapThatARestartedOldNodeContinues() throws SQLException {
        Release old = deploy(Placed.class, Sent.class, Billing.class, ParcelMailer.class);
        ConsumerGap first = gapsBeside(old, Placed.class, Sent.class, Billing.class, ParcelMailer.class, Mailer.class)
                .get(0);
        stop(old);
        Instant beforeRestart = inspection.overview().at();
        Release restarted = deploy(Placed.class, Sent.class, Billing.class, ParcelMailer.class);
        restarted.fire(orders(5, 6));
        assertThat(effects("mailer")).isEmpty();
        restarted.check();

        assertThat(inspection.consumerGaps()).singleElement().satisfies(gap -> {
            assertThat(gap.from()).isEqualTo(first.from());
            assertThat(gap.until()).isAfter(beforeRestart);
            assertThat(gap.command()).isPresent();
        });
    }

    @Test
    void aPartialReplayLeavesTheGapOpen() throws SQLException {
        Release old = deploy(Placed.class, Billing.class);
        ConsumerGap gap =
                gapsBeside(old, Placed.class, Billing.class, Mailer.class).get(0);
        stop(old);
        OutboxOperations operations = new OperationsDatabase(database.operator, database.schema).as("olga");
        Instant end = gap.until().plusSeconds(600);
        EventCriteria all = EventCriteria.in(EventState.PUBLISHED).between(gap.from(), end);

        operations.replay(all, Deployed.WHY.asDryRun(), progress -> {});
        for (EventCriteria part : List.of(
                all.aggregateId("1"),
                all.type("other"),
                all.between(gap.until(), end),
                all.between(gap.from(), gap.until()))) {
            operations.replay(part, Deployed.WHY, progress -> {});
        }

        assertThat(inspection.consumerGaps()).hasSize(1);
    }

    private List<ConsumerGap> gapsBeside(Release old, Class<?>... next) throws SQLException {
        deployIdle(next).fire(orders(0, 5));
        assertThat(effects("billing")).hasSize(5);
        old.check();
        return inspection.consumerGaps();
    }

    @Test
    void theScheduledEventsOfARenamedChannelAreReportedUntilTheyAreDelivered() throws SQLException {
        Release next = renameAChannelWithOverdueEvents();
        expireTheRelays();

        assertThat(next.unservedEvents()).isEqualTo(5);
        assertThat(next.unservedEvents()).isEqualTo(5);
        assertThat(logged(UNSERVED)).singleElement().asString().contains("'orders'", "5 events");

        settings.put("outbox.channels", "orders");
        deploy(Sold.class, SalesBilling.class, DrainingBilling.class);
        assertThat(effects("billing")).hasSize(5);
        assertThat(next.unservedEvents()).isZero();
    }

    @Test
    void aChannelThatAnotherApplicationServesIsNotReportedHoweverLateItIs() throws SQLException {
        Release other = deploy(Placed.class, Billing.class);
        expireTheRelays();
        other.check();
        other.node().stopHeartbeats();
        scheduleOverdueEvents(other);
        Release shop = deploy(Sold.class, SalesBilling.class);

        assertThat(shop.unservedEvents()).isZero();
        assertThat(logged(UNSERVED)).isEmpty();
    }

    @Test
    void theChannelOfAnOlderRelayIsReportedOnlyIfItDoesNotMove() throws SQLException {
        Release next = renameAChannelWithOverdueEvents();
        database.execute("DELETE FROM outbox_served");

        assertThat(next.unservedEvents()).isZero();
        database.execute("UPDATE outbox_waiting SET available_at = available_at + INTERVAL '5' MINUTE");
        assertThat(next.unservedEvents()).isZero();
        assertThat(next.unservedEvents()).isEqualTo(5);
    }

    @Test
    void rolesThatWereNotRenewedKeepWorking() throws Exception {
        database.execute(
                "REVOKE SELECT, UPDATE ON outbox_rollout FROM outbox_relay, outbox_operator",
                "REVOKE SELECT ON outbox_served FROM outbox_relay");
        try {
            Release next = renameAChannelWithOverdueEvents();
            assertThat(next.unservedEvents()).isEqualTo(5);
            deploy(Placed.class, Billing.class);
            assertThat(effects("billing")).hasSize(5);
            assertThat(inspection.consumerGaps()).isEmpty();
            assertThat(paste("outboxctl replay --from '1h ago' --until now --reason test --yes"))
                    .contains("5 of 5");
        } finally {
            database.execute(
                    "GRANT SELECT, UPDATE ON outbox_rollout TO outbox_relay, outbox_operator",
                    "GRANT SELECT ON outbox_served TO outbox_relay");
        }
    }

    private Release renameAChannelWithOverdueEvents() throws SQLException {
        Release old = deploy(Placed.class, Billing.class);
        old.node().stopHeartbeats();
        scheduleOverdueEvents(old);
        stop(old);
        return deploy(Sold.class, SalesBilling.class);
    }

    private void scheduleOverdueEvents(Release release) throws SQLException {
        release.fire(IntStream.range(0, 5)
                .mapToObj(i -> OutboxMessage.about("order", "" + i)
                        .channel("orders")
                        .type("order's $placed")
                        .json("{\"order\":\"" + i + "\"}")
                        .unordered()
                        .availableAfter(Duration.ofHours(1))
                        .cancellable()
                        .build())
                .toList());
        database.execute("UPDATE outbox_waiting SET available_at = available_at - INTERVAL '70' MINUTE,"
                + " occurred_at = occurred_at - INTERVAL '70' MINUTE");
    }

    private void expireTheRelays() throws SQLException {
        database.execute("UPDATE outbox_served SET valid_until = valid_until - INTERVAL '3' MINUTE");
    }
}
