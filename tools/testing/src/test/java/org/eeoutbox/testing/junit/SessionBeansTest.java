package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.ApplicationException;
import jakarta.ejb.EJB;
import jakarta.ejb.EJBException;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.Stateless;
import jakarta.ejb.TimerService;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.testing.junit.Shop.OrderPlaced;
import org.junit.jupiter.api.Test;

@OutboxTest(
        beans = {Shop.class, SessionBeansTest.Beans.class},
        config = "shop.currency = CHF")
class SessionBeansTest {
    @EJB
    Beans.Till till;

    @Test
    void sessionBeansKeepTheirTransactionRules(TestOutbox outbox) {
        till.sell("sold");
        till.abort("marked");
        assertThatThrownBy(() -> till.fail("unchecked", new ArithmeticException()))
                .isInstanceOf(EJBException.class)
                .hasCauseInstanceOf(ArithmeticException.class);
        assertThatThrownBy(() -> till.fail("declined", new Beans.DeclinedException()))
                .isInstanceOf(Beans.DeclinedException.class);
        assertThatThrownBy(() -> till.fail("checked", new IOException())).isInstanceOf(IOException.class);
        outbox.inRolledBackTransaction(() -> {
            till.sell("joined");
            till.sellApart("apart");
        });
        assertThatThrownBy(till::schedule).hasMessageContaining("TimerService.getTimers needs a server");
        assertThatThrownBy(till::emit).hasMessageContaining("Emitter.complete needs a server");
        outbox.relay();

        assertThat(outbox.published(OrderPlaced.class))
                .extracting(OrderPlaced::item)
                .containsExactly("CHF", "sold", "checked", "apart");
        assertThat(till.consumed()).containsExactly("CHF", "sold", "checked", "apart");
    }

    static class Beans {
        @ApplicationException(rollback = true)
        static class DeclinedException extends Exception {
            private static final long serialVersionUID = 1L;
        }

        @Singleton
        @Startup
        public static class Opening {
            @Inject
            @ConfigProperty(name = "shop.currency")
            String currency;

            @Inject
            Event<OrderPlaced> placed;

            @PostConstruct
            void open() {
                placed.fire(new OrderPlaced("till", currency));
            }
        }

        @Stateless
        public static class Till {
            private final List<String> consumed = new CopyOnWriteArrayList<>();

            @Inject
            Event<OrderPlaced> placed;

            @Inject
            @Channel("prices")
            Emitter<String> prices;

            @Resource
            SessionContext context;

            @Resource
            TimerService timers;

            public void sell(String item) {
                placed.fire(new OrderPlaced("till", item));
            }

            @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
            public void sellApart(String item) {
                sell(item);
            }

            public void abort(String item) {
                sell(item);
                context.setRollbackOnly();
            }

            public void fail(String item, Exception failure) throws Exception {
                sell(item);
                throw failure;
            }

            public void schedule() {
                timers.getTimers();
            }

            public void emit() {
                prices.complete();
            }

            @Incoming("orders")
            @Idempotent("till")
            public void on(OrderPlaced event) {
                consumed.add(event.item());
            }

            public List<String> consumed() {
                return consumed;
            }
        }
    }
}
