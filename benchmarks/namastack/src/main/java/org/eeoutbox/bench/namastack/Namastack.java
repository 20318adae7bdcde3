package org.eeoutbox.bench.namastack;

import io.namastack.outbox.Outbox;
import io.namastack.outbox.OutboxProcessingScheduler;
import java.util.List;
import java.util.UUID;
import org.eeoutbox.bench.kit.Orders;
import org.eeoutbox.bench.kit.Pacer;
import org.eeoutbox.bench.peers.Peer;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** Its backlog is written through its API while its scheduler is stopped. */
final class Namastack implements Peer {

    private final Outbox outbox;
    private final OutboxProcessingScheduler scheduler;
    private final JdbcTemplate database;
    private final TransactionTemplate transactions;
    private final NamastackBilling billing;

    Namastack(ApplicationContext context) {
        outbox = context.getBean(Outbox.class);
        scheduler = context.getBean(OutboxProcessingScheduler.class);
        database = context.getBean(JdbcTemplate.class);
        transactions = context.getBean(TransactionTemplate.class);
        billing = context.getBean(NamastackBilling.class);
        scheduler.stop();
    }

    @Override
    public void lay(int events, int aggregates) {
        billing.readSetting();
        database.execute("TRUNCATE outbox_record");
        transactions.executeWithoutResult(status -> {
            for (int i = 0; i < events; i++) {
                String aggregate = "order-" + i % aggregates;
                // Ascending, like the ids of EE Outbox, since random keys would cost the inbox's index more.
                String id = new UUID(System.currentTimeMillis(), i).toString();
                outbox.schedule(
                        new NamastackBilling.OrderPlaced(id, i / aggregates + 1, Orders.sample(i), aggregate),
                        aggregate);
            }
        });
    }

    @Override
    public void go() {
        scheduler.start();
    }

    /** Waits until the records of the current poll are completed. */
    @Override
    public void halt() {
        scheduler.stop();
    }

    @Override
    public void write(List<Pacer.Event> events) {
        throw new UnsupportedOperationException("namastack-outbox is only measured with backlogs.");
    }
}
