package org.eeoutbox.testing.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJB;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.Stateful;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import jakarta.ws.rs.ext.Provider;
import java.security.Principal;
import java.util.List;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.testing.junit.Shop.OrderPlaced;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Code that a server accepts and plain CDI does not. */
@NullMarked
@Tag("full")
class ServerComponentsTest {

    @Nested
    @OutboxTest(beans = {Shop.class, Rest.class})
    class WithoutAScope {
        @Inject
        Rest.Orders orders;

        @Inject
        Rest.Audit audit;

        @Test
        void resourcesAndProvidersAreInjected(TestOutbox outbox) {
            orders.place("tea");
            orders.gifts.get().place("mug");
            audit.place("audit");

            assertThat(items(outbox)).containsExactly("tea", "mug", "audit");
            assertThat(orders.uri.getBaseUri()).hasToString("http://localhost/");
        }
    }

    @Nested
    @OutboxTest(beans = {Shop.class, Rest.class, Ann.class})
    class WithAScope {
        @Inject
        Rest.Account account;

        @Test
        void contextIsTheTestsBeanOrFailsWhenUsed() {
            assertThat(account.user()).isEqualTo("ann");
            assertThatThrownBy(account::language).hasMessageContaining("HttpHeaders.getHeaderString needs a server");
        }

        @Test
        void aResponseNamesTheMissingDependency() {
            assertThatThrownBy(Response::ok).hasMessageContaining("org.glassfish.jersey.core:jersey-common");
            assertThatThrownBy(NotFoundException::new).hasMessageContaining("jersey-common");
        }
    }

    @Nested
    @OutboxTest(beans = {Shop.class, Rest.class, FakeGifts.class, AuditProducer.class, Rest.Orders.class})
    class WithReplacedResources {
        @Inject
        Rest.Gifts gifts;

        @Inject
        Rest.Audit audit;

        @Inject
        Rest.Orders orders;

        @Test
        void keepsItsReplacementsAndItsKey(TestOutbox outbox) {
            assertThat(gifts).isInstanceOf(FakeGifts.class);
            assertThat(audit).isSameAs(AuditProducer.AUDIT);

            orders.place("tea");
            outbox.relay();
            byte[] invoice = outbox.committed().get(1).payload().orElseThrow();
            assertThat(AesGcmProtector.withKeys("test:AAAAAAAAAAAAAAAAAAAAAA==").reveal(invoice))
                    .asString(UTF_8)
                    .contains("tea");
        }
    }

    /** The key of these tests belongs to the profile "test". */
    @Nested
    @OutboxTest(beans = Shop.class, config = "mp.config.profile=keyless")
    class WithoutAKey {
        @Inject
        Shop.Orders orders;

        @Test
        void theKitEncryptsWithItsOwn(TestOutbox outbox) {
            orders.place("ann", "tea");
            outbox.relay();

            assertThat(outbox.published())
                    .extracting(OutboxMessage::contentType)
                    .contains(AesGcmProtector.CONTENT_TYPE);
            assertThat(outbox.published(Shop.InvoiceWritten.class))
                    .extracting(Shop.InvoiceWritten::item)
                    .containsExactly("tea");
        }
    }

    @Nested
    @OutboxTest(beans = {Shop.class, Ejbs.class})
    class WithEjbs {
        @Inject
        Ejbs.Till till;

        @Inject
        Ejbs.Page page;

        @Test
        void statefulAndNamedBeansAreInjected(TestOutbox outbox) {
            till.checkOut();
            outbox.inRolledBackTransaction(till::recordThroughTheContainer);

            assertThat(items(outbox)).containsExactly("card", "recorded");
            assertThatThrownBy(page::isPostback).hasMessageContaining("FacesContext needs a server");
        }
    }

    @Nested
    @OutboxTest(beans = {Shop.class, Opening.class, Prices.class, Stock.class, Advert.class})
    class WithDependentSingletons {
        @Test
        void theyStartInOrder(TestOutbox outbox) {
            assertThat(items(outbox)).containsExactly("stock", "opening", "advert");
        }
    }

    private static List<String> items(TestOutbox outbox) {
        return outbox.committed(OrderPlaced.class).stream()
                .map(OrderPlaced::item)
                .toList();
    }

    public abstract static class Seller {
        @Inject
        Event<OrderPlaced> placed;

        @Transactional
        public void place(String item) {
            placed.fire(new OrderPlaced("ann", item));
        }
    }

    static class Rest {
        @Path("orders")
        public static class Orders extends Seller {
            @Inject
            Instance<Gifts> gifts;

            @Context
            UriInfo uri;
        }

        @Path("gifts")
        public interface GiftsApi {}

        public static class Gifts extends Seller implements GiftsApi {}

        @Provider
        public static class Audit extends Seller {}

        /** No test injects this, so its missing dependency fails none. */
        @Path("reports")
        public static class Reports {
            @Inject
            Runnable missing;
        }

        @Path("account")
        @RequestScoped
        public static class Account {
            @Context
            HttpHeaders headers;

            private Principal user;

            @Context
            public void setUser(Principal user) {
                this.user = user;
            }

            public String user() {
                return user.getName();
            }

            public String language() {
                return headers.getHeaderString("Accept-Language");
            }
        }
    }

    public static class Ann implements Principal {
        @Override
        public String getName() {
            return "ann";
        }
    }

    public static class FakeGifts extends Rest.Gifts {}

    @Dependent
    static class AuditProducer {
        @Produces
        static final Rest.Audit AUDIT = new Rest.Audit();
    }

    static class Ejbs {
        public interface Payment {
            String name();
        }

        @Stateless
        public static class Cash implements Payment {
            @Override
            public String name() {
                return "cash";
            }
        }

        @Stateless(name = "card")
        public static class Card implements Payment {
            @Override
            public String name() {
                return "card";
            }
        }

        public interface Cart {
            void buy(String item);
        }

        @Stateful
        public static class CartBean implements Cart {
            @Inject
            Event<OrderPlaced> placed;

            @Override
            public void buy(String item) {
                placed.fire(new OrderPlaced("ann", item));
            }
        }

        @Stateless
        public static class Till {
            @EJB
            Cart cart;

            @EJB(beanName = "card")
            Payment payment;

            @Resource
            SessionContext context;

            @TransactionAttribute(TransactionAttributeType.NEVER)
            public void checkOut() {
                cart.buy(payment.name());
            }

            public void recordThroughTheContainer() {
                context.getBusinessObject(Till.class).recordApart();
            }

            @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
            public void recordApart() {
                cart.buy("recorded");
            }
        }

        @RequestScoped
        public static class Page {
            @Inject
            FacesContext faces;

            public boolean isPostback() {
                return faces.isPostback();
            }
        }
    }

    @Singleton
    @Startup
    @DependsOn({"Prices", "ExcludedMigration"})
    public static class Opening extends Seller {
        @PostConstruct
        void start() {
            place("opening");
        }
    }

    @Singleton
    @DependsOn("shop.jar#warehouse")
    public static class Prices {}

    @Singleton(name = "warehouse")
    @Startup
    public static class Stock extends Seller {
        @PostConstruct
        void start() {
            place("stock");
        }
    }

    @Singleton
    @Startup
    @DependsOn("Opening")
    public static class Advert extends Seller {
        @PostConstruct
        void start() {
            place("advert");
        }
    }
}
