package org.eeoutbox.tests.quickstart;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.Table;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import jakarta.transaction.UserTransaction;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PathParam;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;

/** Added to the quickstart: consumers that run the steps in their event, such as {@code read:legacy write:shop}. */
@ApplicationScoped
@jakarta.ws.rs.Path("jobs")
public class TwoDatabases {
    static final int BATCH = 20;
    static final int POOL = 8;

    @Outboxed(aggregate = "job", type = "inbox", channel = "inbox")
    public record WithInbox(@AggregateId String id, String steps) {}

    @Outboxed(aggregate = "job", type = "plain", channel = "plain")
    public record WithoutInbox(@AggregateId String id, String steps) {}

    @Outboxed(aggregate = "job", type = "batch", channel = "batch")
    public record InBatch(@AggregateId String id, String steps) {}

    /** Each database has this table. */
    @Entity(name = "Effect")
    @Table(name = "effect")
    public static class Effect {
        @Id
        String id;
    }

    @Inject
    Event<Object> events;

    @Inject
    Steps steps;

    @Resource
    UserTransaction transaction;

    @POST
    @jakarta.ws.rs.Path("{channel}/{id}")
    @Transactional
    public void fire(@PathParam("channel") String channel, @PathParam("id") String id, String script) {
        switch (channel) {
            case "inbox" -> events.fire(new WithInbox(id, script));
            case "plain" -> events.fire(new WithoutInbox(id, script));
            default -> {
                for (int i = 0; i < BATCH; i++) {
                    events.fire(new InBatch(id, script));
                }
            }
        }
    }

    @Incoming("inbox")
    @Idempotent("inbox")
    public void withInbox(WithInbox job) throws Exception {
        steps.run(job.id(), job.steps().split(" "));
    }

    @Incoming("plain")
    @Transactional(rollbackOn = Exception.class)
    public void withoutInbox(WithoutInbox job) throws Exception {
        steps.run(job.id(), job.steps().split(" "));
    }

    @Incoming("batch")
    @Idempotent("batch")
    public void inBatch(InBatch job) throws Exception {
        steps.run(job.id(), job.steps().split(" "));
    }

    /** Describes every connection of a pool. Then writes on each in a transaction that rolls back. */
    @GET
    @jakarta.ws.rs.Path("{source}")
    public String pool(@PathParam("source") String source) throws Exception {
        TreeSet<String> states = new TreeSet<>();
        for (Connection connection : takeAll(source)) {
            try (connection;
                    Statement sql = connection.createStatement();
                    ResultSet row =
                            sql.executeQuery("SELECT pg_backend_pid(), current_setting('transaction_read_only')")) {
                row.next();
                states.add(row.getInt(1) + " " + row.getString(2) + " " + connection.getAutoCommit() + " "
                        + connection.isReadOnly());
            }
        }
        transaction.begin();
        for (Connection connection : takeAll(source)) {
            try (connection;
                    Statement sql = connection.createStatement()) {
                sql.executeUpdate(Steps.insert("rolled-back"));
            }
        }
        transaction.rollback();
        return String.join("\n", states);
    }

    private static List<Connection> takeAll(String source) throws SQLException, NamingException {
        List<Connection> all = new ArrayList<>();
        while (all.size() < POOL) {
            all.add(open(source));
        }
        return all;
    }

    private static Connection open(String source) throws SQLException, NamingException {
        return InitialContext.<DataSource>doLookup("jdbc/" + source).getConnection();
    }

    /** What the consumers do. */
    @ApplicationScoped
    public static class Steps {
        @PersistenceContext
        EntityManager em;

        @Inject
        Steps self;

        @Resource
        ManagedExecutorService executor;

        @Transactional(value = TxType.REQUIRES_NEW, rollbackOn = Exception.class)
        public void runInNewTransaction(String id, String[] script) throws Exception {
            run(id, script);
        }

        public void run(String id, String... script) throws Exception {
            Map<String, Connection> held = new HashMap<>();
            try {
                for (String step : script) {
                    step(id, step.split(":", 2), held);
                }
            } finally {
                for (Connection connection : held.values()) {
                    connection.close();
                }
            }
        }

        private void step(String id, String[] step, Map<String, Connection> held) throws Exception {
            switch (step[0]) {
                case "fail" -> throw new IllegalArgumentException("The consumer fails");
                case "new" -> self.runInNewTransaction(id, step[1].split(","));
                case "task" ->
                    executor.submit(() -> {
                                run(id, step[1].split(","));
                                return id;
                            })
                            .get();
                case "hold" -> held.put(step[1], open(step[1]));
                case "native" -> em.createNativeQuery(insert(id)).executeUpdate();
                case "persist" -> {
                    Effect effect = new Effect();
                    effect.id = id + " " + UUID.randomUUID();
                    em.persist(effect);
                }
                default -> {
                    Connection kept = held.get(step[1]);
                    try (Connection own = kept == null ? open(step[1]) : null;
                            Statement sql = (kept == null ? own : kept).createStatement()) {
                        execute(id, step[0], sql);
                    }
                }
            }
        }

        private static void execute(String id, String verb, Statement sql) throws SQLException {
            switch (verb) {
                case "write" -> sql.executeUpdate(insert(id));
                case "returning" -> sql.execute("WITH e AS (" + insert(id) + " RETURNING id) SELECT * FROM e");
                case "function" -> sql.execute("SELECT add_effect('" + id + " ')");
                case "lock" -> sql.execute("SELECT id FROM effect FOR UPDATE");
                case "read" -> read(sql);
                case "misread" -> {
                    try {
                        sql.execute("SELECT missing FROM effect");
                    } catch (SQLException expected) {
                        read(sql);
                    }
                }
                default -> throw new IllegalStateException(verb);
            }
        }

        private static void read(Statement sql) throws SQLException {
            try (ResultSet row = sql.executeQuery("SELECT 6 * 7, COUNT(*) FROM effect WHERE id <> 'for update'")) {
                if (!row.next() || row.getInt(1) != 42) {
                    throw new IllegalStateException("Wrong result");
                }
            }
        }

        static String insert(String id) {
            return "INSERT INTO effect (id) VALUES ('" + id + " " + UUID.randomUUID() + "')";
        }
    }
}
