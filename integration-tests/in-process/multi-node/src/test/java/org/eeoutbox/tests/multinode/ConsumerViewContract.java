package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.AggregateView;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.ConsumerView;
import org.eeoutbox.operations.ConsumerView.State;
import org.eeoutbox.operations.EventView;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.tests.multinode.Shop.Paid;
import org.eeoutbox.tests.multinode.Shop.Placed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The view of an aggregate agrees with the effects, with running relays and under the production roles. */
abstract class ConsumerViewContract extends Deployed {

    private static void rejectQuantity(int quantity) {
        Shop.billing = event -> {
            if (event.quantity() == quantity) {
                throw new PermanentFailureException("no such quantity");
            }
        };
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCAL", "LOOPBACK"})
    void aDiscardedEventIsReprocessed(Source source) throws SQLException {
        deploy(source, "park");
        rejectQuantity(2);
        UUID second = fire(new Placed("42", 1), new Placed("42", 2)).get(1);

        assertThat(states()).containsExactly("Mailer UNKNOWN", "billing QUARANTINED", "shipping PROCESSED");
        assertThat(newest().consumers().get(0).explanation()).contains("is not @Idempotent");
        assertThat(billing().failure().orElseThrow().error()).contains("no such quantity");
        assertThat(billing().stackTrace().orElseThrow()).contains("Shop$Billing.placed");

        assertThat(operations.discard(billing().copy().orElseThrow().id(), WHY).explanation())
                .as("the copy is this consumer's first, and the event its aggregate's second")
                .doesNotContain("sequence 1");
        assertThat(billing().state()).isEqualTo(State.DISCARDED);
        assertThat(newEffects()).contains("billing 1", "shipping 2").doesNotContain("billing 2");

        Shop.billing = event -> {};
        assertThat(operations.reprocess(second, "billing", WHY).explanation()).contains("without the repairs");
        assertThat(newEffects()).containsExactly("billing 2");
        assertThat(billing().state()).isEqualTo(State.PROCESSED);
        assertThat(billing().actions()).extracting(AuditEntry::action).containsExactly("reprocess", "discard");
        assertThat(inspection().audit(Optional.of(second), 10, Optional.empty()).items())
                .isEqualTo(billing().actions());
    }

    @Test
    void aRequestHasItsOwnStateAndLeavesTheEventProcessed() throws SQLException {
        deploy(Source.LOCAL, "retry");
        UUID id = fire(new Placed("42", 1)).get(0);
        assertThat(billing().reprocessing()).isEmpty();
        newEffects();
        stopNodes();

        operations.reprocess(id, "billing", WHY);
        assertThat(request().state()).isEqualTo(State.WAITING);

        rejectQuantity(1);
        startNode();
        assertThat(newEffects()).isEmpty();
        assertThat(request().state()).isEqualTo(State.QUARANTINED);
        assertThat(request().stackTrace().orElseThrow()).contains("no such quantity");
        assertThat(billing().failure()).isEmpty();

        operations.discard(request().copy().orElseThrow().id(), WHY);
        assertThat(request().state()).isEqualTo(State.DISCARDED);
        assertThat(states()).containsExactly("Mailer UNKNOWN", "billing PROCESSED", "shipping PROCESSED");

        Shop.billing = event -> {};
        operations.reprocess(id, "billing", WHY);
        assertThat(newEffects()).containsExactly("billing 1");
        assertThat(request().state()).isEqualTo(State.PROCESSED);

        database.execute("DELETE FROM outbox_inbox");
        assertThat(billing().state()).isEqualTo(State.UNKNOWN);
    }

    @Test
    void aDiscardedEventIsUnknownOnceAConsumerWithoutTheInboxHasReprocessedIt() throws SQLException {
        deploy(Source.LOCAL, "park");
        Shop.mailer = event -> {
            throw new PermanentFailureException("no address");
        };
        UUID id = fire(new Placed("42", 1)).get(0);
        operations.discard(newest().consumers().get(0).copy().orElseThrow().id(), WHY);
        assertThat(newEffects()).doesNotContain("mailer 1");
        assertThat(states()).startsWith("Mailer DISCARDED");

        Shop.mailer = event -> {};
        operations.reprocess(id, "Mailer", WHY);

        assertThat(newEffects()).containsExactly("mailer 1");
        assertThat(states()).startsWith("Mailer UNKNOWN");
    }

    /** The mailer has had its effect, and nothing shows that. */
    @Test
    void aConsumerWithoutTheInboxIsUnknownWhenItsEventIsQuarantined() throws SQLException {
        deploy(Source.LOCAL, "retry");
        rejectQuantity(1);
        fire(new Placed("42", 1));

        assertThat(newEffects()).containsExactlyInAnyOrder("mailer 1", "shipping 1");
        assertThat(states()).containsExactly("Mailer UNKNOWN", "billing QUARANTINED", "shipping PROCESSED");
        assertThat(billing().stackTrace()).isPresent().isEqualTo(newest().stackTrace());
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCAL", "LOOPBACK"})
    void aConsumerThatDoesNotTakeTheTypeIsLeftOut(Source source) throws SQLException {
        deploy(source, "park");
        fire(new Placed("42", 1), new Paid("42", "4711"));
        assertThat(newEffects()).contains("shipping 1");

        assertThat(states()).containsExactly("billing PROCESSED");
        assertThat(inspection().aggregate(AggregateRef.of("order", "42"), 1).summary())
                .extracting(each -> each.consumer().orElseThrow() + " " + each.states())
                .containsExactly("Mailer {unknown=1}", "billing {processed=2}", "shipping {processed=1}");

        // A relay of release 5 renews only this column, and its consumers may take other types.
        stopNodes();
        database.execute("UPDATE outbox_consumer SET seen_at = seen_at + INTERVAL '1' SECOND");
        assertThat(states()).containsExactly("Mailer UNKNOWN", "billing PROCESSED", "shipping UNKNOWN");
        assertThat(newest().consumers().get(2).explanation()).isEqualTo("The inbox has no key for it.");
    }

    private OutboxInspection inspection() {
        return new OperationsDatabase(database.operator, database.schema).inspectAs("vera");
    }

    private EventView newest() {
        AggregateView view = inspection().aggregate(AggregateRef.of("order", "42"), 10);
        assertThat(view.notes()).isEmpty();
        return view.events().get(0);
    }

    private List<String> states() {
        return newest().consumers().stream()
                .map(each -> each.name() + " " + each.state())
                .toList();
    }

    private ConsumerView billing() {
        return newest().consumers().get(1);
    }

    private ConsumerView request() {
        return billing().reprocessing().orElseThrow();
    }
}
