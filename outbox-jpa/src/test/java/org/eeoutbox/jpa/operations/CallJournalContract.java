package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.internal.consumer.CallJournal;
import org.eeoutbox.jpa.store.presence.JdbcNodeDirectory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The journal of crash detection with the relay's role, on every database. */
abstract class CallJournalContract extends ParkingContract {

    private static final Set<String> ORDERS = Set.of("orders");

    private final UUID node = UUID.randomUUID();
    private final UUID successor = UUID.randomUUID();
    private final UUID call = UUID.randomUUID();

    private CallJournal emptyJournal() throws SQLException {
        tables.execute("DELETE FROM outbox_call");
        tables.execute("DELETE FROM outbox_node");
        return new JdbcNodeDirectory(schema.runner(ofRelay)).journal();
    }

    @Test
    @Tag("guard")
    void theJournalCountsTheCallsThatOtherNodesHaveNotEnded() throws SQLException {
        CallJournal journal = emptyJournal();
        UUID other = UUID.randomUUID();

        journal.begin(call, node, 0);
        journal.begin(other, node, 0);
        assertThat(journal.crashes(call, node)).isZero();
        assertThat(journal.crashes(call, successor)).isOne();

        journal.begin(call, successor, 1);
        assertThat(journal.crashes(call, node)).isEqualTo(2);

        journal.end(call);
        assertThat(journal.crashes(call, node)).isZero();
        assertThat(journal.crashes(other, successor)).isOne();
    }

    @Test
    @Tag("guard")
    void theJournalFindsNodesThatShareAChannel() throws SQLException {
        CallJournal journal = emptyJournal();

        journal.renew(node, Set.of("orders", "invoices"));
        journal.renew(successor, Set.of("orders-eu"));

        assertThat(journal.nodes(Set.of("orders", "mails"))).containsOnlyKeys(node);
    }

    @Test
    @Tag("guard")
    void theJournalRemovesAStoppedNodeAndExpiredRowsAndNoOthers() throws SQLException {
        CallJournal journal = emptyJournal();
        UUID expired = UUID.randomUUID();
        UUID running = UUID.randomUUID();
        journal.renew(expired, ORDERS);
        journal.renew(successor, ORDERS);
        journal.begin(expired, expired, 1);
        tables.execute("UPDATE outbox_node SET seen_at = TIMESTAMP '2020-01-01 00:00:00'");
        tables.execute("UPDATE outbox_call SET started_at = TIMESTAMP '2020-01-01 00:00:00'");
        journal.renew(node, ORDERS);
        journal.renew(successor, ORDERS);
        journal.begin(call, node, 1);
        journal.begin(running, successor, 1);

        journal.remove(node);

        assertThat(journal.nodes(ORDERS)).containsOnlyKeys(successor);
        assertThat(journal.crashes(call, successor)).isZero();
        assertThat(journal.crashes(expired, successor)).isZero();
        assertThat(journal.crashes(running, successor)).isOne();
    }
}
