package org.eeoutbox.simulation;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.consumer.CurrentDelivery;
import org.eeoutbox.simulation.host.Jta;
import org.eeoutbox.simulation.oracle.Consumer;
import org.eeoutbox.simulation.oracle.Event;
import org.eeoutbox.simulation.oracle.Step;
import org.eeoutbox.spi.Tenants;
import org.jspecify.annotations.Nullable;

/** The application code of the simulated deployments. */
final class Beans {

    private Beans() {}

    static Class<?> of(Consumer consumer) {
        return switch (consumer) {
            case BILLING -> Billing.class;
            case INVOICING -> Invoicing.class;
            case MAILER -> Mailer.class;
            case REFUNDS -> Refunds.class;
        };
    }

    /** The outbox names a consumer without the inbox after its class. */
    static String nameOf(Consumer consumer) {
        return consumer == Consumer.MAILER ? Mailer.class.getSimpleName() : consumer.toString();
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @interface Recorded {}

    /** The outermost interceptor also sees the calls that fail in the inbox or in the commit. */
    @Recorded
    @Interceptor
    @Priority(Interceptor.Priority.PLATFORM_BEFORE + 1)
    static class Recorder {

        private static final ThreadLocal<@Nullable UUID> REQUEST = new ThreadLocal<>();

        /** The request to reprocess that this thread's invocation carries out. A consumer itself cannot tell. */
        static @Nullable UUID request() {
            return REQUEST.get();
        }

        @AroundInvoke
        Object record(InvocationContext context) throws Exception {
            String bean = context.getMethod().getDeclaringClass().getSimpleName();
            Object[] arguments = context.getParameters();
            REQUEST.set(CurrentDelivery.of(context)
                    .flatMap(CurrentDelivery::request)
                    .orElse(null));
            Consumer consumer = Consumer.valueOf(bean.toUpperCase(Locale.ROOT));
            String payload = (String) arguments[0];
            Step step = Node.current()
                    .step(Step.Kind.INVOKE, consumer, payload, (EventMetadata) arguments[1])
                    .batched(Jta.isOpen())
                    .begin();
            Step.Result result = Step.Result.FAILED;
            Runnable end = Node.current().beginInvocation(consumer, payload);
            try {
                Object returned = context.proceed();
                result = Step.Result.OK;
                return returned;
            } catch (Exception e) {
                step.note(e.getClass().getSimpleName());
                throw e;
            } finally {
                step.end(result);
                REQUEST.remove();
                end.run();
            }
        }
    }

    @ApplicationScoped
    static class ShopTenants implements Tenants {

        private static final ThreadLocal<String> CURRENT = ThreadLocal.withInitial(() -> "");

        /** Empty if the thread has no tenant. */
        static String name() {
            return CURRENT.get();
        }

        @Override
        public Optional<String> current() {
            return Optional.of(name()).filter(tenant -> !tenant.isEmpty());
        }

        @Override
        public boolean exists(String tenant) {
            return Node.current().knows(tenant);
        }

        @Override
        public void runAs(String tenant, Runnable call) {
            String before = name();
            CURRENT.set(tenant);
            try {
                call.run();
            } finally {
                CURRENT.set(before);
            }
        }

        @Override
        public Optional<String> derive(EventMetadata event) {
            return event.header(Stored.TENANT_HEADER);
        }
    }

    @ApplicationScoped
    static class Billing {
        @Recorded
        @Incoming(Settings.CHANNEL)
        @Idempotent("billing")
        void on(@ConsumedEvent(type = Event.PLACED) String payload, EventMetadata metadata) throws Exception {
            Node.current().call(Consumer.BILLING, payload, metadata);
        }
    }

    @ApplicationScoped
    static class Invoicing {
        @Recorded
        @Incoming(Settings.CHANNEL)
        @Idempotent("invoicing")
        void on(@ConsumedEvent(type = Event.PLACED) String payload, EventMetadata metadata) throws Exception {
            Node.current().call(Consumer.INVOICING, payload, metadata);
        }
    }

    @ApplicationScoped
    static class Mailer {
        @Recorded
        @Incoming(Settings.CHANNEL)
        void on(@ConsumedEvent(type = Event.PLACED) String payload, EventMetadata metadata) throws Exception {
            Node.current().call(Consumer.MAILER, payload, metadata);
        }
    }

    @ApplicationScoped
    static class Refunds {
        @Recorded
        @Incoming(Settings.CHANNEL)
        @Idempotent("refunds")
        void on(@ConsumedEvent(type = Event.REFUNDED) String payload, EventMetadata metadata) throws Exception {
            Node.current().call(Consumer.REFUNDS, payload, metadata);
        }
    }

    @Outboxed(aggregate = "order", type = Event.REFUNDED, channel = Settings.CHANNEL)
    record Refunded(@AggregateId String order) {}

    /** Makes an application count as one that fires refunds. */
    @ApplicationScoped
    static class FiresRefunds {
        @Inject
        void prepare(jakarta.enterprise.event.Event<Refunded> unused) {}
    }

    @ApplicationScoped
    static class Appender {
        @Transactional
        void append(Outbox outbox, OutboxMessage message) {
            outbox.append(message);
        }
    }
}
