package org.eeoutbox.tests.tenants.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Inbox;
import org.eeoutbox.OutboxSchedule;
import org.eeoutbox.Outboxed;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.examples.tenants.OrderPlaced;
import org.eeoutbox.examples.tenants.PartnerTenants;
import org.eeoutbox.spi.Tenants;

/** Jobs for acme and globex that an EJB timer runs in its default transaction. They read one order's invoices, and bill the next order. */
public final class Timers {
    static final Map<String, CompletableFuture<String>> RESULTS = new ConcurrentHashMap<>();

    private Timers() {}

    @Outboxed(aggregate = "order", type = "day.ended", channel = "days")
    public record DayEnded(@AggregateId long order) {}

    @ApplicationScoped
    public static class Jobs {
        @PersistenceContext
        EntityManager em;

        @Inject
        @ConfigProperty(name = "tests.entity")
        String entity;

        @Inject
        Tenants tenants;

        @Inject
        Event<OrderPlaced> placed;

        @Inject
        Event<PaymentOverdue> overdue;

        @Inject
        Event<DayEnded> ended;

        @Inject
        OutboxSchedule schedule;

        @Inject
        Inbox inbox;

        @Inject
        Apart apart;

        public void run(String job, long order) {
            Consumer<BigDecimal> bill = total -> placed.fire(new OrderPlaced(order + 1, total));
            switch (job) {
                case "bill" -> forEach(() -> load(order).forEach(bill));
                case "project" -> forEach(() -> project(order).forEach(bill));
                case "schedule" ->
                    forEach(() -> load(order)
                            .forEach(total -> overdue.fire(new PaymentOverdue(order + 1, total, Duration.ofDays(1)))));
                case "cancel" ->
                    forEach(() -> load(order).forEach(total -> schedule.cancel(PaymentOverdue.class, order + 1)));
                case "inbox" ->
                    forEach(() -> inbox.process(
                            ReceivedEvent.of(UUID.randomUUID().toString()), "timer", () -> save(order + 1)));
                case "save" ->
                    forEach(() -> {
                        save(order + 1);
                        bill.accept(BigDecimal.TEN);
                    });
                case "save-last" -> {
                    forEach(() -> {
                        schedule.cancel(PaymentOverdue.class, order);
                        bill.accept(BigDecimal.TEN);
                    });
                    tenants.runAs("globex", () -> save(order + 1));
                }
                case "only-fire" ->
                    forEach(() -> {
                        schedule.cancel(PaymentOverdue.class, order);
                        bill.accept(BigDecimal.TEN);
                    });
                case "two-stores" -> forEach(() -> bill.accept(BigDecimal.TEN));
                case "consumer" -> tenants.runAs("acme", () -> ended.fire(new DayEnded(order + 1)));
                case "apart" -> forEach(() -> apart.run(() -> load(order).forEach(bill)));
                case "partner" ->
                    tenants.runAs(
                            "acme",
                            () -> load(order)
                                    .forEach(total -> PartnerTenants.fireFor("globex", () -> bill.accept(total))));
                case "root" ->
                    tenants.runAs("root", () -> {
                        BigDecimal sum = load(order).stream().reduce(BigDecimal.ZERO, BigDecimal::add);
                        forEach(() -> bill.accept(sum));
                    });
                default -> throw new IllegalArgumentException(job);
            }
        }

        @Incoming("days")
        @Idempotent("days")
        public void on(DayEnded event) {
            List.of("globex", "acme")
                    .forEach(tenant ->
                            tenants.runAs(tenant, () -> placed.fire(new OrderPlaced(event.order(), BigDecimal.TEN))));
        }

        private void forEach(Runnable work) {
            List.of("acme", "globex").forEach(tenant -> tenants.runAs(tenant, work));
        }

        /** Leaves the invoices in the persistence context. */
        private List<BigDecimal> load(long order) {
            query("i", order);
            return project(order);
        }

        private List<BigDecimal> project(long order) {
            return query("i.total", order).stream().map(BigDecimal.class::cast).toList();
        }

        private List<?> query(String what, long order) {
            String name = entity.substring(entity.lastIndexOf('.') + 1);
            return em.createQuery("SELECT " + what + " FROM " + name + " i WHERE i.orderId = :id")
                    .setParameter("id", order)
                    .getResultList();
        }

        private void save(long order) {
            try {
                Class<?> type = Class.forName(entity);
                Object invoice = type.getConstructor().newInstance();
                type.getField("orderId").setLong(invoice, order);
                type.getField("total").set(invoice, BigDecimal.ZERO);
                em.persist(invoice);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @ApplicationScoped
    public static class Apart {
        @Transactional(Transactional.TxType.REQUIRES_NEW)
        public void run(Runnable work) {
            work.run();
        }
    }

    /** Answers when the timer's transaction has ended. */
    @WebServlet("/remote/timer")
    public static class Start extends HttpServlet {
        private static final long serialVersionUID = 1;

        @Inject
        transient Clock clock;

        @Override
        protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
            String job = request.getParameter("job") + " " + request.getParameter("order");
            CompletableFuture<String> result = new CompletableFuture<>();
            RESULTS.put(job, result);
            clock.start(job);
            response.getWriter().print(result.join());
        }
    }
}
