package org.eeoutbox.bench.app;

import com.github.f4b6a3.uuid.UuidCreator;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.eeoutbox.Idempotent;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.bench.app.Facts.Ordered;
import org.eeoutbox.bench.app.Facts.Unordered;
import org.eeoutbox.bench.kit.Order;
import org.eeoutbox.bench.kit.Orders;
import org.eeoutbox.bench.kit.Pacer;

/** One transaction of each kind. All serialise an equal payload of about 1 KB by JSON-B and draw an id of version 7. */
@ApplicationScoped
public class Writer {

    private static final int AGGREGATES = 10_000;
    private static final int SHARDS = 8;
    private static final int PRODUCTS = 1_000;
    private static final int PRODUCTS_READ = 46;

    private final Jsonb jsonb = JsonbBuilder.create();

    @PersistenceContext
    EntityManager em;

    @Inject
    Event<Ordered> ordered;

    @Inject
    Event<Unordered> unordered;

    /** What a team writes that has no outbox. */
    @Transactional
    public void persist(int rows) {
        for (int i = 0; i < rows; i++) {
            persistRow(aggregate());
        }
    }

    private void persistRow(String id) {
        byte[] payload = jsonb.toJson(new Unordered(id, 1, order())).getBytes(StandardCharsets.UTF_8);
        em.persist(new PlainRow(
                UuidCreator.getTimeOrderedEpoch(),
                Math.floorMod(id.hashCode(), SHARDS),
                id,
                payload,
                OffsetDateTime.now(ZoneOffset.UTC)));
    }

    /** Places an order, and writes its event as a team without an outbox would. */
    @Transactional
    public void orderByHand() {
        persistRow(placeOrder());
    }

    /** Places an order, and fires an ordered event of that new aggregate. */
    @Transactional
    public void orderWithEvent() {
        ordered.fire(new Ordered(placeOrder(), 1, order()));
    }

    /** Leaves 50 managed entities: 46 products, the order and its three lines. */
    private String placeOrder() {
        int first = ThreadLocalRandom.current().nextInt(PRODUCTS - PRODUCTS_READ);
        List<Product> products = em.createQuery(
                        "SELECT p FROM Product p WHERE p.id >= :first AND p.id < :last", Product.class)
                .setParameter("first", first)
                .setParameter("last", first + PRODUCTS_READ)
                .getResultList();
        UUID id = UuidCreator.getTimeOrderedEpoch();
        Purchase purchase = new Purchase(id, "customer-" + first);
        products.subList(0, 3).forEach(product -> purchase.add(product, 2));
        em.persist(purchase);
        return id.toString();
    }

    /** Unordered events. */
    @Transactional
    public void unordered(int events) {
        for (int i = 0; i < events; i++) {
            unordered.fire(new Unordered(aggregate(), 1, order()));
        }
    }

    /** Ordered events with a content that the caller can recognise. */
    @Transactional
    public void write(List<Pacer.Event> events) {
        events.forEach(
                event -> ordered.fire(new Ordered(event.aggregate(), event.number(), Orders.sample(event.number()))));
    }

    /** The same events as entities for Debezium, which is how its own outbox extension writes them. */
    @Transactional
    public void writeForDebezium(List<Pacer.Event> events) {
        for (Pacer.Event event : events) {
            String json = jsonb.toJson(new Ordered(event.aggregate(), event.number(), Orders.sample(event.number())));
            em.persist(new DebeziumRow(
                    UuidCreator.getTimeOrderedEpoch(), event.aggregate(), json.getBytes(StandardCharsets.UTF_8)));
        }
    }

    /** Ordered events of one aggregate, which another transaction also writes now and then. */
    @Transactional
    public void ordered(int events) {
        String id = aggregate();
        for (int i = 0; i < events; i++) {
            ordered.fire(new Ordered(id, 1, order()));
        }
    }

    /** Ordered events of an aggregate each; the more there are, the likelier another transaction holds one of them. */
    @Transactional
    public void aggregates(int events) {
        for (int i = 0; i < events; i++) {
            ordered.fire(new Ordered(aggregate(), 1, order()));
        }
    }

    /** A business transaction: updates an account and fires an ordered event of that account. */
    @Transactional
    public void credit(int accountId) {
        Account account = em.find(Account.class, accountId);
        account.credit(1);
        ordered.fire(new Ordered("account-" + account.id(), 1, order()));
    }

    /** What a team writes that has no inbox: the key and the effect in one transaction. */
    @Transactional
    public void keyByHand() {
        em.createNativeQuery("INSERT INTO plain_inbox (consumer, event_id) VALUES ('bench', ?1)")
                .setParameter(1, UuidCreator.getTimeOrderedEpoch().toString())
                .executeUpdate();
        persist(1);
    }

    /** The same effect; the event tells its order or not. */
    @Idempotent("bench")
    public void consume(ReceivedEvent event) {
        persist(1);
    }

    private static Order order() {
        return Orders.sample(ThreadLocalRandom.current().nextInt());
    }

    private static String aggregate() {
        return "order-" + ThreadLocalRandom.current().nextInt(AGGREGATES);
    }
}
