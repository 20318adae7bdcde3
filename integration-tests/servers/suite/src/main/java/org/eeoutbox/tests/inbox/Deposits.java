package org.eeoutbox.tests.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.tests.TestDatabase;
import org.eeoutbox.tests.inbox.Bookkeeping.Ending;
import org.jspecify.annotations.NullMarked;

/**
 * A backlog for one consumer of {@link Bookkeeping}, and what it has to leave in the database. Each account gets the
 * amounts 1, 2, 3 and so on. Events have one attempt, so one that is counted for the wrong event quarantines it.
 */
@NullMarked
final class Deposits {

    static final int BATCH_SIZE = 5;

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int ACCOUNTS = 3;
    private static final int PER_ACCOUNT = 8;

    /** The amount of the first account's event that may fail: it has predecessors and successors. */
    private static final int FAILING = 3;

    private final BatchContract fixture;
    private final String consumer;
    private final Ending ending;
    private final String prefix;
    private int keysBefore;

    Deposits(BatchContract fixture, String consumer, Ending ending) {
        this.fixture = fixture;
        this.consumer = consumer;
        this.ending = ending;
        this.prefix = fixture.unique() + "-";
    }

    static void createTables(Statement statement) throws SQLException {
        statement.execute("DROP TABLE IF EXISTS batch_balance, batch_posting");
        statement.execute("CREATE TABLE batch_balance (account varchar(60) PRIMARY KEY, postings integer)");
        statement.execute("CREATE TABLE batch_posting (id varchar(36) PRIMARY KEY, account varchar(60),"
                + " line integer CHECK (line > 0), amount integer, tx varchar(36), receipt varchar(36) UNIQUE"
                + (TestDatabase.isPostgreSql() ? " INITIALLY DEFERRED)" : ")"));
        statement.execute("INSERT INTO batch_posting (id, receipt) VALUES ('', '" + Bookkeeping.TAKEN_RECEIPT + "')");
    }

    void deliverAndVerify() throws Exception {
        commitBacklog();
        verify();
    }

    /** Waits for the effects of the other accounts, and of the events before the one that fails or hangs. */
    void awaitNeighbours() {
        await().pollInSameThread().atMost(TIMEOUT).untilAsserted(() -> {
            for (int account = 0; account < ACCOUNTS; account++) {
                assertPostings(prefix + account, account == 0 ? FAILING - 1 : PER_ACCOUNT);
            }
        });
    }

    /** Every event but a failing one and its successors takes effect once and in order, and so does what it fires. */
    void verify() throws SQLException {
        boolean succeeds = ending == Ending.SUCCESS || ending == Ending.HANG;
        int ofFirstAccount = succeeds ? PER_ACCOUNT : FAILING - 1;
        try {
            awaitRest();
            // Parked copies are numbered on their own channel, where the failing event is the first.
            assertThat(column(
                            "SELECT CONCAT(aggregateid, ' ', sequence, ' ', attempts) FROM outbox_quarantine" + ours()))
                    .as("account, sequence and attempts in quarantine after %s", ending)
                    .isEqualTo(succeeds ? List.of() : List.of(prefix + "0 1 1"));
            assertThat(column("SELECT attempts FROM outbox_waiting" + ours()))
                    .as("attempts of the successors after %s", ending)
                    .hasSize(succeeds ? 0 : PER_ACCOUNT - FAILING)
                    .allMatch("0"::equals);
            for (int account = 0; account < ACCOUNTS; account++) {
                int postings = account == 0 ? ofFirstAccount : PER_ACCOUNT;
                assertPostings(prefix + account, postings);
                assertPostings(Bookkeeping.AUDIT + prefix + account, postings);
            }
            assertThat(inboxKeys() - keysBefore).isEqualTo(ofFirstAccount + (ACCOUNTS - 1) * PER_ACCOUNT);
        } finally {
            for (String table : List.of("outbox_waiting", "outbox_quarantine", "outbox_blocked")) {
                column("DELETE FROM " + table + ours());
            }
        }
    }

    int mostInATransaction() throws SQLException {
        return mostPostingsBy("tx");
    }

    int mostOfOneAccountInATransaction() throws SQLException {
        return mostPostingsBy("tx, account");
    }

    void commitBacklog() throws Exception {
        keysBefore = inboxKeys();
        fixture.transaction().begin();
        for (int amount = 1; amount <= PER_ACCOUNT; amount++) {
            for (int account = 0; account < ACCOUNTS; account++) {
                fixture.outbox()
                        .append(OutboxMessage.about("account", prefix + account)
                                .channel(ending == Ending.HANG ? Bookkeeping.SLOW_CHANNEL : Bookkeeping.CHANNEL)
                                .type(consumer)
                                .json("{\"account\": \"%s\", \"amount\": %d, \"ending\": \"%s\"}"
                                        .formatted(
                                                prefix + account,
                                                amount,
                                                account == 0 && amount == FAILING ? ending : Ending.SUCCESS))
                                .build());
            }
        }
        fixture.transaction().commit();
    }

    /** Waits until all that is left is in quarantine or behind it. A call fires its event before its own is settled. */
    private void awaitRest() {
        String moving = "SELECT aggregateid FROM outbox_event" + ours() + " UNION ALL SELECT aggregateid"
                + " FROM outbox_waiting" + ours()
                + " AND aggregateid NOT IN (SELECT aggregateid FROM outbox_quarantine)";
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(20))
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(column(moving)).isEmpty());
    }

    private void assertPostings(String account, int count) throws SQLException {
        String where = " WHERE account = '" + account + "'";
        assertThat(column("SELECT CONCAT(line, ':', amount) FROM batch_posting" + where + " ORDER BY line"))
                .as("lines and amounts of %s after %s", account, ending)
                .isEqualTo(IntStream.rangeClosed(1, count)
                        .mapToObj(number -> number + ":" + number)
                        .toList());
        assertThat(fixture.count("SELECT postings FROM batch_balance" + where)).isEqualTo(count);
    }

    private int mostPostingsBy(String columns) throws SQLException {
        return fixture.count("SELECT COUNT(*) FROM batch_posting WHERE account LIKE '" + prefix + "%' GROUP BY "
                + columns + " ORDER BY 1 DESC");
    }

    private int inboxKeys() throws SQLException {
        return fixture.count("SELECT COUNT(*) FROM outbox_inbox WHERE consumer = '" + consumer + "'");
    }

    /** Selects the backlog's events and those that they fire. */
    private String ours() {
        return " WHERE aggregateid LIKE '%" + prefix + "%'";
    }

    private List<String> column(String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = fixture.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            if (statement.execute(sql)) {
                try (ResultSet rows = statement.getResultSet()) {
                    while (rows.next()) {
                        values.add(rows.getString(1));
                    }
                }
            }
        }
        return values;
    }
}
