package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Ledger.SCRIPTS;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionImple;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.List;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On channels without a {@code timeout}, which would replace the thread's transaction timeout before each call. */
@OutboxTest(
        beans = {Ledger.class, Edges.class},
        config = {
            "mp.messaging.incoming.parking.connector=smallrye-kafka",
            "mp.messaging.incoming.slow.connector=smallrye-kafka",
            "mp.messaging.incoming.timed.connector=smallrye-kafka",
            "mp.messaging.incoming.mixed.connector=smallrye-kafka",
            "mp.messaging.incoming.single.connector=smallrye-kafka",
            "mp.messaging.incoming.batched.connector=smallrye-kafka",
            "outbox.consumer.slow-after=1h",
            "outbox.consumer.batched.batch-size=5",
            "outbox.consumer.timeout=off"
        })
@Tag("smoke")
class TransactionTimeoutResetTest {

    @Inject
    Edges.Helper helper;

    @Inject
    @Any
    Instance<Object> beans;

    @ParameterizedTest
    @ValueSource(strings = {"single", "batched"})
    void aTransactionTimeoutThatACallSetsDoesNotReachTheNextTransaction(String channel) {
        Ledger.reset();
        SCRIPTS.put("a1", books -> helper.limit());
        SCRIPTS.put(
                "f1",
                books -> Effects.add(
                        "timeout " + TransactionImple.getTransaction().getTimeout()));

        try (Nodes nodes = new Nodes(beans)) {
            List<String> acked = nodes.start().receive(channel, BatchEdgesTest.events("a1 b1 c1 d1 e1 f1"));
            eventually().until(() -> acked.size() == 6);
        }

        assertThat(Effects.all()).contains("timeout 0");
    }
}
