package org.eeoutbox.bench.modulith;

import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import org.eeoutbox.bench.kit.Orders;
import org.eeoutbox.bench.kit.Pacer;
import org.eeoutbox.bench.kit.Payloads;
import org.eeoutbox.bench.peers.Peer;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.modulith.events.IncompleteEventPublications;
import org.springframework.transaction.support.TransactionTemplate;

/** Its registry of publications in PostgreSQL, from which listeners send after the commit. */
final class Modulith implements Peer {

    private static final long LOOK_NANOS = 10_000_000;

    private final ApplicationContext context;
    private final JdbcTemplate database;
    private final TransactionTemplate transactions;
    private final Object sample;
    private final IntFunction<String> serializedEvent;
    private Thread resubmission;

    /** Events go to Kafka. */
    static Modulith externalizing(ApplicationContext context) {
        return new Modulith(
                context,
                new Placed("@aggregate", "@payload"),
                aggregates -> "replace(replace(serialized_event, '@aggregate', 'order-' || i % " + aggregates
                        + "), '@payload', " + Payloads.escapedSql(aggregates) + ")");
    }

    /** Events go to {@link Billing}. */
    static Modulith listening(ApplicationContext context) {
        return new Modulith(context, new Billing.OrderPlaced(0, Orders.sample(0), "sample"), Payloads::sql);
    }

    /** The function gives SQL for the i-th event of a backlog with so many aggregates, from the sample's row. */
    private Modulith(ApplicationContext context, Object sample, IntFunction<String> serializedEvent) {
        this.context = context;
        this.sample = sample;
        this.serializedEvent = serializedEvent;
        database = context.getBean(JdbcTemplate.class);
        transactions = context.getBean(TransactionTemplate.class);
    }

    /** One event through the API, and copies of its row as it was before it was sent. */
    @Override
    public void lay(int events, int aggregates) {
        database.execute("TRUNCATE event_publication");
        transactions.executeWithoutResult(status -> context.publishEvent(sample));
        while (database.queryForObject(
                        "SELECT count(*) FROM event_publication WHERE status = 'COMPLETED'", Integer.class)
                == 0) {
            LockSupport.parkNanos(LOOK_NANOS);
        }
        database.execute("INSERT INTO event_publication (id, listener_id, event_type, serialized_event,"
                + " publication_date, status, completion_attempts, last_resubmission_date)"
                + " SELECT gen_random_uuid(), listener_id, event_type, " + serializedEvent.apply(aggregates)
                + ", now(), 'PUBLISHED', 1, now()"
                + " FROM event_publication, generate_series(0, " + (events - 1) + ") i");
        database.execute("DELETE FROM event_publication WHERE status = 'COMPLETED'");
    }

    /** What it does when an application starts that is told to: all that is incomplete is handed to the listeners. */
    @Override
    public void go() {
        resubmission = new Thread(() ->
                context.getBean(IncompleteEventPublications.class).resubmitIncompletePublications(publication -> true));
        resubmission.start();
    }

    @Override
    public void halt() throws InterruptedException {
        resubmission.join();
    }

    @Override
    public void write(List<Pacer.Event> events) {
        transactions.executeWithoutResult(status ->
                events.forEach(event -> context.publishEvent(new Placed(event.aggregate(), event.payload()))));
    }
}
