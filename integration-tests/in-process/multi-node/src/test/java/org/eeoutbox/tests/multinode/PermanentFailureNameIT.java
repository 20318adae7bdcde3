package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A parked event whose exception is listed in {@code permanent-failures}. */
@Tag("smoke")
class PermanentFailureNameIT extends Releases {

    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }

    /** Release 10 stored the second of these error kinds. */
    @ParameterizedTest
    @ValueSource(strings = {"IllegalStateException", "PermanentFailureException"})
    void theThrownExceptionIsNamedAndOneCommandRetriesItsEvent(String kind) throws Exception {
        settings.put("outbox.consumer.orders.permanent-failures", "java.lang.IllegalStateException");
        Release shop = deploy(Shop.Placed.class, FailingBilling.class);
        FailingBilling.serviceIsDown = true;
        try {
            shop.fire(List.of(new Shop.Placed("42", 1)));
            Deployed.eventually(
                    () -> !database.strings("SELECT id FROM outbox_quarantine").isEmpty());
        } finally {
            FailingBilling.serviceIsDown = false;
        }

        assertThat(row("orders@billing").status().reason())
                .contains("IllegalStateException")
                .doesNotContain("PermanentFailureException");
        assertThat(database.strings("SELECT error FROM outbox_quarantine"))
                .containsExactly(FailingBilling.class.getName()
                        + ".on: java.lang.IllegalStateException: The tax service is down.");

        paste("outboxctl retry --failed --channel orders --error-kind " + kind + " --reason OPS-17 --yes");
        assertThat(effects("billing")).containsExactly("billing 42 1");
    }
}
