package org.eeoutbox.tests.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.ApplicationException;
import jakarta.ejb.EJBException;
import jakarta.ejb.EJBTransactionRequiredException;
import jakarta.ejb.EJBTransactionRolledbackException;
import jakarta.ejb.Schedule;
import jakarta.ejb.Stateless;
import jakarta.ejb.TimerService;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OutboxTest(beans = {Shop.class, EjbCallsTest.Ledger.class, EjbCallsTest.Manual.class})
@Tag("full")
class EjbCallsTest {
    private final Exception bug = new IllegalStateException("Bug");

    @Inject
    TestOutbox outbox;

    @Inject
    Ledger ledger;

    @Inject
    Manual manual;

    @Test
    void aSystemExceptionIsWrapped() {
        assertThatThrownBy(() -> ledger.fail(bug))
                .isExactlyInstanceOf(EJBException.class)
                .hasCause(bug);
        assertThatThrownBy(() -> ledger.fail(new NotInheriting())).isExactlyInstanceOf(EJBException.class);
        assertThatThrownBy(ledger::mandatory).isInstanceOf(EJBTransactionRequiredException.class);
        outbox.inRolledBackTransaction(() -> {
            assertThatThrownBy(() -> ledger.failAlone(bug)).isExactlyInstanceOf(EJBException.class);
            assertThatThrownBy(() -> manual.fail(bug)).isExactlyInstanceOf(EJBException.class);
            assertThatThrownBy(() -> ledger.fail(bug))
                    .isInstanceOf(EJBTransactionRolledbackException.class)
                    .hasCause(bug);
        });
    }

    @Test
    void applicationExceptionsAndEjbExceptionsAreNotWrapped() {
        for (Exception each : List.of(new IOException(), new Declined(), new EJBException())) {
            assertThatThrownBy(() -> ledger.fail(each)).isSameAs(each);
        }
    }

    @Test
    void aTestExpectsTheRootException() {
        assertThatThrownBy(() -> outbox.receive("orders", new Shop.OrderPlaced("gin")))
                .hasMessageContaining("expectFailure(IllegalArgumentException.class)")
                .hasMessageEndingWith("Root cause: java.io.IOException: No list");

        outbox.expectFailure(IOException.class);
        outbox.relay();
        assertThat(outbox.parked()).hasSize(1);
    }

    @Test
    void aLimitOfTheKitIsNothingToExpect() {
        assertThatThrownBy(() -> outbox.receive("orders", new Shop.OrderPlaced("timer")))
                .hasMessageContaining("needs a server")
                .hasMessageNotContaining("expectFailure");
    }

    @Test
    void onlyTheBeanItselfCallsItsNonPublicMethods() {
        assertThatThrownBy(ledger::balance)
                .isInstanceOf(EJBException.class)
                .hasMessageContaining("Ledger.balance is not public");
        assertThatThrownBy(manual::reset).hasMessageContaining("Make it public");
        ledger.tick();
        assertThat(ledger.total()).isEqualTo(2);
    }

    @ApplicationException(inherited = false)
    static class Declined extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    static class NotInheriting extends Declined {
        private static final long serialVersionUID = 1L;
    }

    @Stateless
    public static class Ledger {
        @Resource
        TimerService timers;

        private int balance;

        @PostConstruct
        void open() {
            balance = balance() + 1;
        }

        @Schedule
        void tick() {
            balance++;
        }

        int balance() {
            return balance;
        }

        public int total() {
            return balance();
        }

        public void fail(Exception failure) throws Exception {
            throw failure;
        }

        @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
        public void failAlone(Exception failure) throws Exception {
            throw failure;
        }

        @TransactionAttribute(TransactionAttributeType.MANDATORY)
        public void mandatory() {}

        @Incoming("orders")
        @Idempotent("ledger")
        public void on(Shop.OrderPlaced event) {
            if (event.item().equals("timer")) {
                timers.createTimer(1, "reminder");
            }
            throw new IllegalArgumentException("Not for sale", new IOException("No list"));
        }
    }

    @Stateless
    @TransactionManagement(TransactionManagementType.BEAN)
    public static class Manual {
        public void fail(Exception failure) throws Exception {
            throw failure;
        }

        protected void reset() {}
    }
}
