package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import org.junit.jupiter.api.Test;

/** Adds what becomes of events that fail or are reprocessed. */
abstract class ShopFailures extends ShopEffects {

    /** The last of the ten events has the duplicate. MySQL undoes only that statement, and PostgreSQL the transaction. */
    @Test
    void caughtDuplicateKey() {
        both().forEach(ShopFailures::assertCaughtDuplicateKey);
    }

    private static void assertCaughtDuplicateKey(Application application) {
        application.awaitDrained(Channel.DUPLICATES);
        Database database = application.database;
        int effects = database.isPostgres() ? 9 : 10;
        assertThat(database.rows("SELECT event FROM redemption ORDER BY 1")).containsExactly(numbers(effects));
        assertThat(database.rows("SELECT sequence FROM outbox_published WHERE channel = 'duplicates' ORDER BY 1"))
                .containsExactly(numbers(10));
        // Parked copies are numbered on their own channel.
        assertThat(database.rows("SELECT sequence, attempts, error FROM outbox_quarantine WHERE "
                        + application.quarantinedOf(Channel.DUPLICATES)))
                .hasSize(10 - effects)
                .allSatisfy(row -> assertThat(row).startsWith("1 1 ").contains("ON CONFLICT DO NOTHING"));
    }

    @Test
    void serializationFailureWithoutTheInbox() {
        assertRows(
                Channel.CONFLICTS,
                "SELECT attempts FROM outbox_quarantine WHERE " + singly.quarantinedOf(Channel.CONFLICTS),
                "1");
        // The first call parks the event, and the copy has the one attempt.
        assertMails(Channel.CONFLICTS, "1", "1");
    }

    @Test
    void aFailureKeepsTheConsumersFrame() {
        singly.awaitDrained(Channel.CONFLICTS);
        assertThat(singly.database.rows(
                        "SELECT stack_trace FROM outbox_quarantine WHERE " + singly.quarantinedOf(Channel.CONFLICTS)))
                .singleElement()
                .asString()
                .containsPattern(
                        "\tat org.eeoutbox.tests.serverdefaults.shop.Statements.\\w+\\(Statements.java:\\d+\\)");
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
}
