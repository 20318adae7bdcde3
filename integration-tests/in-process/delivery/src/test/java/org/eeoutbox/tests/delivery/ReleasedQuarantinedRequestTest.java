package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import javax.naming.NamingException;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.eeoutbox.tests.delivery.ReleasedCatchUpTest.App;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** New events of an aggregate whose request to catch up is quarantined in release 10's data; see compatibility/data. */
@OutboxTest(
        beans = {App.Changed.class, App.Billing.class, App.Audit.class, ReleasedQuarantinedRequestTest.Restore.class},
        config = "outbox.shards=8")
@Tag("smoke")
public class ReleasedQuarantinedRequestTest {

    @ApplicationScoped
    public static class Restore {
        void restore(@Observes @Priority(0) @Initialized(ApplicationScoped.class) Object start)
                throws IOException, NamingException, SQLException {
            ReleasedTables.restore(9, "6c7e4910/h2-reports.sql");
        }
    }

    @Inject
    @Any
    Instance<Object> beans;

    @Inject
    Event<App.Changed> changed;

    @Test
    void eventsPassOnlyARequestThatWasQuarantinedBeforeRelease11(TestOutbox outbox) {
        Effects.create();
        try (Nodes nodes = new Nodes(beans)) {
            nodes.start();
            assertThat(auditAfter(outbox, 3)).contains("audit quarantined 3");

            // Release 11 would have written this row.
            Effects.update("UPDATE outbox_quarantine SET quarantined_at = CURRENT_TIMESTAMP");
            assertThat(auditAfter(outbox, 4)).doesNotContain("audit quarantined 4");
        }
    }

    /** Fires an event, and returns the effects once audit has processed it or its copy is blocked. */
    private List<String> auditAfter(TestOutbox outbox, int number) {
        outbox.inTransaction(() -> changed.fire(new App.Changed("quarantined", number)));
        String blocked = "SELECT id FROM outbox_waiting WHERE aggregateid = 'quarantined' AND format = 1";
        eventually()
                .until(() -> Effects.all().contains("audit quarantined " + number)
                        || !Effects.strings(blocked).isEmpty());
        return Effects.all();
    }
}
