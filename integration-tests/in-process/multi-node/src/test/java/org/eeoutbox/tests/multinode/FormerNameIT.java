package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.ApplicationScoped;
import java.sql.SQLException;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.simulation.host.Link;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** Follows the message's advice. */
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

    @AfterEach
    void restoreLink() {
        new Link().enter();
    }

    @ParameterizedTest
    @ValueSource(strings = {"outbox_waiting", "outbox_quarantine"})
    void unfinishedCopiesFailTheStart(String table) throws SQLException {
        settings.put("outbox.attempts.max", table.equals("outbox_quarantine") ? "1" : "1000");
        settings.put("outbox.consumer.circuit-breaker", "false");
        parkUnderFormerName(table);
        database.execute("DELETE FROM outbox_consumer");

        assertRefused();
    }

    @Test
    void theConsumersOwnCopiesFailTheStartAlthoughTheirRelayHasOnlyJustStopped() throws SQLException {
        parkUnderFormerName("outbox_waiting");
        claimCopies();
        assertThat(database.strings("SELECT consumer FROM outbox_consumer")).containsExactly("Invoices");

        assertRefused();
    }

    @Test
    void underTheFormerNameTheyAreDeliveredAndThenTheInheritedNameStarts() throws SQLException {
        parkUnderFormerName("outbox_waiting");
        claimCopies();
        assertRefused();

        database.execute("UPDATE outbox_waiting SET available_at = occurred_at");
        Release renamed = deploy(Placed.class, Renamed.Invoices.class);
        assertThat(effects("billing")).containsExactly("billing a");
        stop(renamed);

        deploy(Placed.class, Inherited.Invoices.class).fire(List.of(new Placed("b")));
        assertThat(effects("billing")).containsExactlyInAnyOrder("billing a", "billing b");
    }

    @Test
    void anotherApplicationsRunningConsumerOfThatNameKeepsItsCopies() throws SQLException {
        parkUnderFormerName("outbox_waiting");

        deploy(Placed.class, Inherited.Invoices.class).fire(List.of(new Placed("b")));

        Deployed.eventually(() -> database.strings("SELECT name FROM effect").equals(List.of("billing b")));
        assertThat(database.strings("SELECT channel FROM outbox_waiting")).containsExactly(FORMER);
    }

    @Test
    void ifTheDatabaseComesUpLateEventsAreStoredButNoneOvertakesTheCopies() throws SQLException {
        parkUnderFormerName("outbox_waiting");
        claimCopies();
        Link link = new Link();
        link.setCut(true);
        link.enter();
        Release late = deployIdle(link, Placed.class, Inherited.Invoices.class);
        link.setCut(false);

        late.fire(List.of(new Placed("a")));
        late.node().startHeartbeats();
        Deployed.eventually(() -> {
            late.check();
            return logged("OUTBOX-").stream().anyMatch(line -> line.contains("former name, 'Invoices'"));
        });
        assertThat(database.strings("SELECT name FROM effect")).isEmpty();
        assertThat(database.strings("SELECT channel FROM outbox_event")).containsExactly("orders");

        database.execute("DELETE FROM outbox_waiting");
        Deployed.eventually(() -> {
            late.check();
            return database.strings("SELECT name FROM effect").equals(List.of("billing a"));
        });
    }

    private void assertRefused() {
        assertThatThrownBy(() -> deploy(Placed.class, Inherited.Invoices.class))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContainingAll(
                        "consumer 'billing' of the channel 'orders'",
                        "former name, 'Invoices'",
                        "Let release 13 deliver them",
                        "@Idempotent(\"Invoices\")");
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
