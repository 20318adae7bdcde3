package org.eeoutbox.tests.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.Statement;
import org.eeoutbox.Outbox;
import org.eeoutbox.tests.inbox.Bookkeeping.Ending;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Several events per transaction, with the server's own transactions and JPA provider. */
interface BatchContract extends InboxFixture {

    Outbox outbox();

    Bookkeeping.Books books();

    @Test
    default void aBeanTakesABacklogInBatches() throws Exception {
        assertBatches("bean");
    }

    @Test
    default void aTransactionalBeanTakesABacklogInBatches() throws Exception {
        assertBatches("transactional-bean");
    }

    @Test
    default void anEjbTakesABacklogInBatches() throws Exception {
        assertBatches("ejb");
    }

    @Test
    default void anEjbThatRequiresANewTransactionGetsOnePerEvent() throws Exception {
        Deposits deposits = new Deposits(this, "requires-new", Ending.SUCCESS);

        deposits.deliverAndVerify();

        assertThat(deposits.mostOfOneAccountInATransaction()).isEqualTo(1);
    }

    @Test
    default void anEventThatFailsInABeanSparesItsNeighbours() throws Exception {
        assertFailsAlone("bean");
    }

    @Test
    default void anEventThatFailsInATransactionalBeanSparesItsNeighbours() throws Exception {
        assertFailsAlone("transactional-bean");
    }

    @Test
    default void anEventThatFailsInAnEjbSparesItsNeighbours() throws Exception {
        assertFailsAlone("ejb");
    }

    @Test
    default void anEventThatFailsInANewTransactionSparesItsNeighbours() throws Exception {
        assertFailsAlone("requires-new");
    }

    /** The hanging call writes only after its batch was rolled back, which must not commit either. */
    @Test
    @EnabledIf(CaughtErrorContract.POSTGRESQL)
    default void aCallThatIgnoresTheInterruptHoldsNeitherAWaitingTransactionNorThenItsNeighbours() throws Exception {
        Deposits deposits = new Deposits(this, "slow", Ending.HANG);
        try {
            deposits.commitBacklog();
            books().awaitHang();
            transaction().begin();
            try (Connection connection = dataSource().getConnection();
                    Statement statement = connection.createStatement()) {
                statement.execute("LOCK TABLE outbox_inbox IN SHARE MODE");
            } finally {
                transaction().commit();
            }
            deposits.awaitNeighbours();
        } finally {
            books().endHang();
        }

        deposits.verify();
    }

    private void assertBatches(String consumer) throws Exception {
        Deposits deposits = new Deposits(this, consumer, Ending.SUCCESS);

        deposits.deliverAndVerify();

        assertThat(deposits.mostOfOneAccountInATransaction()).isGreaterThan(1);
        assertThat(deposits.mostInATransaction()).isLessThanOrEqualTo(Deposits.BATCH_SIZE);
    }

    private void assertFailsAlone(String consumer) throws Exception {
        new Deposits(this, consumer, Ending.EXCEPTION).deliverAndVerify();
        new Deposits(this, consumer, Ending.CONSTRAINT_AT_FLUSH).deliverAndVerify();
        new Deposits(this, consumer, Ending.CONSTRAINT_AT_COMMIT).deliverAndVerify();
    }
}
