package org.eeoutbox.jpa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlErrors;

/** InnoDB's deadlock 1213: the first writer of a new key rolls back while two others wait for it. */
public final class FirstWriterRollback {

    private FirstWriterRollback() {}

    /** Both waiters may succeed, so this repeats a round, which must use a fresh key, until one of them fails. */
    public static RuntimeException victim(Callable<List<RuntimeException>> round) throws Exception {
        List<RuntimeException> failures = List.of();
        for (int i = 0; i < 50 && failures.isEmpty(); i++) {
            failures = round.call();
        }
        assertThat(failures).hasSize(1);
        assertThat(SqlErrors.cause(failures.get(0)).map(SQLException::getErrorCode))
                .contains(1213);
        return failures.get(0);
    }

    /** Runs the work in three such transactions. A waiter that fails runs it again; returns those failures. */
    public static List<RuntimeException> provoke(InnoDbServer server, Consumer<Connection> work) throws Exception {
        DataSource application = server.as("outbox_application");
        List<RuntimeException> failures = new CopyOnWriteArrayList<>();
        Callable<Void> waiter = () -> {
            try (Connection connection = application.getConnection()) {
                connection.setAutoCommit(false);
                try {
                    work.accept(connection);
                } catch (RuntimeException e) {
                    failures.add(e);
                    connection.rollback();
                    work.accept(connection);
                }
                connection.commit();
                return null;
            }
        };
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try (Connection first = application.getConnection();
                Connection monitor = server.dataSource().getConnection()) {
            first.setAutoCommit(false);
            work.accept(first);
            List<Future<Void>> waiters = List.of(threads.submit(waiter), threads.submit(waiter));
            String waiting = "SELECT trx_id FROM information_schema.innodb_trx WHERE trx_state = 'LOCK WAIT'";
            // The server refreshes this view only after 100 ms without a read.
            await().pollInterval(Duration.ofMillis(200))
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> Sql.verbatim(monitor).strings(waiting).size() == 2);
            first.rollback();
            for (Future<Void> each : waiters) {
                each.get();
            }
        } finally {
            threads.shutdownNow();
        }
        return failures;
    }
}
