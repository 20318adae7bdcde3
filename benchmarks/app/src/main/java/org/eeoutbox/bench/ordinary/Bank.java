package org.eeoutbox.bench.ordinary;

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
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.bench.app.Account;
import org.eeoutbox.bench.app.PlainRow;
import org.eeoutbox.bench.kit.Order;
import org.eeoutbox.bench.kit.Orders;

/** Transactions that update an account, and the consumers of their events. Payloads have about 1 KB. */
@ApplicationScoped
public class Bank {

    private static final int SHARDS = 8;

    /** Its channel has the default settings. */
    @Outboxed(aggregate = "account", type = "account.credited", channel = "retrying")
    public record Credited(@AggregateId String account, Order order) {}

    /** Its channel has {@code on-failure=park}. */
    @Outboxed(aggregate = "account", type = "account.paid", channel = "parking")
    public record Paid(@AggregateId String account, Order order) {}

    private final Jsonb jsonb = JsonbBuilder.create();

    @PersistenceContext
    EntityManager em;

    @Inject
    @SuppressWarnings("NullAway.Init")
    Event<Object> events;

    /** Stores the event as a team without an outbox would. */
    @Transactional
    public void byHand(int account) {
        String id = credit(account);
        byte[] payload = jsonb.toJson(new Credited(id, Orders.sample(account))).getBytes(StandardCharsets.UTF_8);
        em.persist(new PlainRow(
                UuidCreator.getTimeOrderedEpoch(), account % SHARDS, id, payload, OffsetDateTime.now(ZoneOffset.UTC)));
    }

    /** Fires so many ordered events of the account. */
    @Transactional
    public void retrying(int account, int count) {
        String id = credit(account);
        for (int i = 0; i < count; i++) {
            events.fire(new Credited(id, Orders.sample(account)));
        }
    }

    /** Fires one ordered event. */
    @Transactional
    public void parking(int account) {
        events.fire(new Paid(credit(account), Orders.sample(account)));
    }

    private String credit(int account) {
        em.find(Account.class, account).credit(1);
        return "account-" + account;
    }

    /** Inserts a row. */
    @Incoming("retrying")
    @Idempotent("retrying")
    public void credited(Credited event) {
        book(event.account());
    }

    /** Inserts a row. */
    @Incoming("parking")
    @Idempotent("parking")
    public void paid(Paid event) {
        book(event.account());
    }

    private void book(String account) {
        em.createNativeQuery("INSERT INTO effect (account) VALUES (?1)")
                .setParameter(1, account)
                .executeUpdate();
    }
}
