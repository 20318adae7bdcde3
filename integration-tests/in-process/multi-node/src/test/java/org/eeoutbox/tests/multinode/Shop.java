package org.eeoutbox.tests.multinode;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.spi.Tenants;

/** An application whose consumers leave a row for each effect. */
public final class Shop {

    static final List<Class<?>> BEANS = List.of(
            Placed.class, Paid.class, Orders.class, Billing.class, Shipping.class, Mailer.class, Emitters.class);

    /** Runs in each of billing's calls, after its effect. */
    static volatile Consumer<Placed> billing = event -> {};

    static volatile Consumer<Placed> mailer = event -> {};

    /** The attributes and headers of billing's calls. */
    static final List<List<Map<String, String>>> SEEN = new CopyOnWriteArrayList<>();

    private Shop() {}

    @Outboxed(aggregate = "order", type = "order.placed", channel = "orders")
    public record Placed(@AggregateId String order, int quantity) {}

    @Outboxed(aggregate = "order", type = "order.paid", channel = "orders")
    public record Paid(@AggregateId String order, @Sensitive String card) {}

    @ApplicationScoped
    static class Orders {
        @Inject
        Event<Object> events;

        @Inject
        Outbox outbox;

        @Transactional
        void fire(List<?> all) {
            for (Object each : all) {
                if (each instanceof OutboxMessage message) {
                    outbox.append(message);
                } else {
                    events.fire(each);
                }
            }
        }
    }

    @ApplicationScoped
    static class Billing {
        @Incoming("orders")
        @Idempotent("billing")
        void placed(Placed event, EventMetadata metadata) {
            effect("billing " + event.quantity());
            SEEN.add(List.of(metadata.attributes(), metadata.headers()));
            billing.accept(event);
        }

        @Incoming("orders")
        @Idempotent("billing")
        void paid(Paid event) {
            if (event.card().equals("stolen")) {
                throw new IllegalStateException("refused", new IllegalArgumentException(event.card()));
            }
            effect("billing " + event.card());
        }
    }

    @ApplicationScoped
    static class Shipping {
        @Incoming("orders")
        @Idempotent("shipping")
        void placed(Placed event) {
            effect("shipping " + event.quantity());
        }
    }

    @ApplicationScoped
    static class Mailer {
        @Incoming("orders")
        void placed(Placed event) {
            mailer.accept(event);
            effect("mailer " + event.quantity());
        }
    }

    /** Only in the release that a test deploys with it. */
    @ApplicationScoped
    static class Crm {
        @Incoming("orders")
        @Idempotent("crm")
        void placed(Placed event) {
            effect("crm " + event.quantity());
        }
    }

    /** The test hands a broker's events on itself. */
    static class Emitters {
        @Produces
        @Channel("")
        Emitter<Object> emitter() {
            return null;
        }
    }

    @ApplicationScoped
    static class ShopTenants implements Tenants {
        private static final ThreadLocal<String> CURRENT = new ThreadLocal<>();

        @Override
        public Optional<String> current() {
            return Optional.ofNullable(CURRENT.get());
        }

        @Override
        public boolean exists(String tenant) {
            return true;
        }

        @Override
        public void runAs(String tenant, Runnable call) {
            String before = CURRENT.get();
            CURRENT.set(tenant);
            try {
                call.run();
            } finally {
                CURRENT.set(before);
            }
        }
    }

    public static void effect(String name) {
        String tenant = new ShopTenants().current().map(each -> " of " + each).orElse("");
        try (Connection connection =
                InitialContext.<DataSource>doLookup("java:app/jdbc/shop").getConnection()) {
            Sql.verbatim(connection).update("INSERT INTO effect (name) VALUES (?)", name + tenant);
        } catch (SQLException | NamingException e) {
            throw new IllegalStateException(e);
        }
    }
}
