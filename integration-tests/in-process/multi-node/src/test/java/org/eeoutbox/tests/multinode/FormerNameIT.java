package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.ApplicationScoped;
import java.sql.SQLException;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tables have events that were parked under the name of a consumer's class, while the consumer inherits another name. */
@Tag("smoke")
@Tag("guard")
class FormerNameIT extends Releases {

    private static final String FORMER = "orders@Invoices";

    abstract static class Books {
        @Idempotent("billing")
        abstract void on(Placed event);
    }

    interface Inherited {
        @ApplicationScoped
        class Invoices extends Books {
            @Override
            @Incoming("orders")
            void on(Placed event) {
                Shop.effect("billing " + event.order());
            }
        }
    }

    /** Follows the manual's advice. */
    interface Renamed {
        @ApplicationScoped
        class Invoices extends Books {
            @Override
            @Incoming("orders")
            @Idempotent("Invoices")
            void on(Placed event) {
                Shop.effect("billing " + event.order());
            }
        }
    }

    interface Failing {
        @ApplicationScoped
        class Invoices {
            @Incoming("orders")
            void on(Placed event) {
                throw new IllegalStateException("poison");
            }
        }
    }

    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }

    @Test
    void theStatusShowsTheCopiesAndTheFormerNameDeliversThem() throws SQLException {
        parkUnderFormerName("outbox_waiting");
        claimCopies();
        Release inherited = deploy(Placed.class, Inherited.Invoices.class);
        inherited.fire(List.of(new Placed("b")));
        Deployed.eventually(() -> database.strings("SELECT name FROM effect").equals(List.of("billing b")));
        assertThat(row(FORMER).status().waiting().value()).isEqualTo(1);
        stop(inherited);

        database.execute("UPDATE outbox_waiting SET available_at = occurred_at");
        deploy(Placed.class, Renamed.Invoices.class);

        assertThat(effects("billing")).containsExactlyInAnyOrder("billing a", "billing b");
    }

    private void parkUnderFormerName(String table) {
        settings.put("outbox.attempts.min-delay", "5min");
        Release old = deploy(Placed.class, Failing.Invoices.class);
        old.fire(List.of(new Placed("a")));
        Deployed.eventually(
                () -> database.strings("SELECT channel FROM " + table).contains(FORMER)
                        && database.strings("SELECT channel FROM outbox_event").isEmpty());
        stop(old);
    }

    /** Makes the copies name the inheriting class, as if an earlier release had run that. */
    private void claimCopies() throws SQLException {
        database.execute("UPDATE outbox_waiting SET headers = REPLACE(headers, '$Failing$', '$Inherited$')");
    }
}
