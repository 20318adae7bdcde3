package org.eeoutbox.bench.peers;

import com.gruelbox.transactionoutbox.Dialect;
import com.gruelbox.transactionoutbox.Instantiator;
import com.gruelbox.transactionoutbox.Persistor;
import com.gruelbox.transactionoutbox.Submitter;
import com.gruelbox.transactionoutbox.ThreadLocalContextTransactionManager;
import com.gruelbox.transactionoutbox.TransactionManager;
import com.gruelbox.transactionoutbox.TransactionOutbox;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.eeoutbox.bench.kit.Pacer;
import org.eeoutbox.bench.kit.Payloads;

/** transaction-outbox by gruelbox: calls that are stored with the transaction and made after it. */
final class Gruelbox implements Peer {

    /** Its default is one; more than eight were no faster. */
    private static final int THREADS = 8;

    private static final long REST_NANOS = 60_000_000_000L;

    private final HikariDataSource pool = new HikariDataSource();
    private final ThreadLocalContextTransactionManager transactions;
    private final TransactionOutbox outbox;

    /** As {@link #outbox}, but what it stores is left to the background. */
    private final TransactionOutbox storing;

    private volatile boolean running;
    private Thread background;

    /** What is called; public because the library makes a proxy of it. */
    public interface Sender {

        /** Returns when the broker has the record. */
        void send(String aggregate, String payload) throws ExecutionException, InterruptedException;
    }

    Gruelbox(Target target) {
        pool.setJdbcUrl(target.url());
        pool.setUsername(Target.USER);
        pool.setMaximumPoolSize(2 * THREADS + 2);
        transactions = TransactionManager.fromDataSource(pool);
        KafkaProducer<String, byte[]> producer = PeerProducers.of(target);
        Sender sender = (aggregate, payload) -> producer.send(
                        new ProducerRecord<>(target.topic(), aggregate, payload.getBytes(StandardCharsets.UTF_8)))
                .get();
        outbox = outbox(sender, Submitter.withExecutor(Executors.newFixedThreadPool(THREADS)));
        storing = outbox(sender, (entry, process) -> {});
    }

    private TransactionOutbox outbox(Sender sender, Submitter submitter) {
        return TransactionOutbox.builder()
                .transactionManager(transactions)
                .persistor(Persistor.forDialect(Dialect.POSTGRESQL_9))
                .instantiator(Instantiator.using(type -> sender))
                .submitter(submitter)
                .build();
    }

    /** One call through the API, and copies of its row. */
    @Override
    public void lay(int events, int aggregates) throws SQLException {
        execute("TRUNCATE txno_outbox");
        transactions.inTransaction(() -> send(storing, "@aggregate", "@payload"));
        execute("INSERT INTO txno_outbox SELECT (jsonb_populate_record(t, jsonb_build_object('id', gen_random_uuid(),"
                + " 'nextattempttime', now() - interval '1 day', 'invocation', replace(replace(t.invocation,"
                + " '@aggregate', 'order-' || i % " + aggregates + "), '@payload', " + Payloads.escapedSql(aggregates)
                + ")))).* FROM txno_outbox t, generate_series(0, " + (events - 1) + ") i");
        execute("DELETE FROM txno_outbox WHERE invocation LIKE '%@payload%'");
    }

    private static void send(TransactionOutbox through, String aggregate, String payload) {
        try {
            through.schedule(Sender.class).send(aggregate, payload);
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException("Scheduling does not call", e);
        }
    }

    /** The documented background thread: it flushes until there is nothing left, and then rests for a minute. */
    @Override
    public void go() {
        running = true;
        background = new Thread(() -> {
            while (running) {
                if (!outbox.flush()) {
                    LockSupport.parkNanos(REST_NANOS);
                }
            }
        });
        background.start();
    }

    @Override
    public void halt() throws InterruptedException {
        running = false;
        LockSupport.unpark(background);
        background.join();
    }

    @Override
    public void write(List<Pacer.Event> events) {
        transactions.inTransaction(() -> events.forEach(event -> send(outbox, event.aggregate(), event.payload())));
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
