package org.eeoutbox.tests.delivery;

import static com.arjuna.ats.jta.TransactionManager.transactionManager;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.transaction.SystemException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.eeoutbox.Inbox;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.consumer.ConsumerSupport;
import org.eeoutbox.internal.consumer.SharedTransaction;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After a transaction's timeout, the server rolls it back during the call, and gives its connection to the next one. */
@OutboxTest(beans = BatchTimeoutTest.App.class)
@Tag("smoke")
public class BatchTimeoutTest {

    public static class App {}

    @Inject
    @Any
    Instance<Object> beans;

    @Test
    void theBatchLeavesThatConnectionAloneAndIsNotAcked() {
        Effects.create();
        Effects.update("SET QUERY_STATISTICS TRUE");
        List<String> statements = new ArrayList<>();
        ConsumerSupport support = beans.select(ConsumerSupport.class).get();

        boolean acked = support.share(batch -> {
            batch.begin("billing", Duration.ofMinutes(1));
            beans.select(Inbox.class).get().process(ReceivedEvent.of("7"), "billing", () -> Effects.add("7"));
            timeOut();
            CompletableFuture.runAsync(
                            watchdog(batch, statements),
                            task -> Nodes.daemon(task).start())
                    .join();
            return false;
        });
        support.resetTransaction();

        assertThat(acked).isFalse();
        assertThat(statements).containsExactly(statements.get(0), statements.get(0));
        assertThat(Effects.all()).isEmpty();
    }

    private static String countStatements() {
        return Effects.strings("SELECT SUM(execution_count) FROM information_schema.query_statistics"
                        + " WHERE sql_statement NOT LIKE '%query_statistics%'")
                .get(0);
    }

    /** What the watchdog does about a slow call, between two counts of the database's statements. */
    private static Runnable watchdog(SharedTransaction batch, List<String> statements) {
        return () -> {
            statements.add(countStatements());
            assertThat(batch.abort()).isFalse();
            statements.add(countStatements());
        };
    }

    /** On the call's own thread, since the kit's pool refuses a rollback on any other. */
    private static void timeOut() {
        try {
            transactionManager().getTransaction().rollback();
        } catch (SystemException e) {
            throw new IllegalStateException(e);
        }
    }
}
