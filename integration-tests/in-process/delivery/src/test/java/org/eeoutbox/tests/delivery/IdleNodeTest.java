package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.naming.NamingException;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.ejb.BeanParts;
import org.eeoutbox.relay.node.Host;
import org.eeoutbox.relay.node.Node;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.eeoutbox.tests.delivery.ReleasedCatchUpTest.App;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rows in which a node shows itself to other nodes and tools, and what they cost in an idle minute. */
@Tag("smoke")
public class IdleNodeTest implements Host {

    private static final Pattern TABLE =
            Pattern.compile("outbox_(node_consumer|node|report|consumer|subscription|rollout|served)\\b");

    /** A query and its rows. */
    private record Rows(String columns, String table, List<String> expected) {
        Rows(String columns, String table, String... expected) {
            this(columns, table, List.of(expected));
        }
    }

    private static final List<Rows> ROWS = List.of(
            new Rows("channel, consumer, idempotent", "consumer", "orders audit TRUE", "orders billing TRUE"),
            new Rows("consumer, types", "consumer", "audit changed", "billing changed"),
            new Rows(
                    "channel, consumer, is_local, parks",
                    "subscription",
                    "orders audit TRUE TRUE",
                    "orders billing TRUE TRUE"),
            new Rows("consumers, ''", "node", "orders "),
            new Rows("channel, ''", "served", "orders ", "orders@audit ", "orders@billing "),
            new Rows(
                    "channel, consumer, type, remedy",
                    "rollout",
                    "orders audit changed CATCH_UP",
                    "orders billing changed CATCH_UP",
                    "orders@audit audit * CATCH_UP",
                    "orders@billing billing * CATCH_UP"),
            new Rows(
                    "channel, consumer, destination, reception, stopped",
                    "report",
                    "orders  local FALSE",
                    "orders audit local FALSE",
                    "orders billing local FALSE"),
            new Rows(
                    "application, channel, reader_group, shares_copies, consumer, idempotent, rejects_gaps, types",
                    "node_consumer",
                    "/shop orders local TRUE audit TRUE FALSE changed/",
                    "/shop orders local TRUE billing TRUE FALSE changed/"));

    private static final String STATEMENTS =
            "{SELECT node+node_consumer+subscription=60, SELECT report=4, SELECT rollout=3, SELECT served=1, UPDATE node=4, UPDATE report=4, UPDATE served=1}";

    @ApplicationScoped
    public static class Tables {
        void create(@Observes @Priority(0) @Initialized(ApplicationScoped.class) Object start)
                throws IOException, NamingException, SQLException {
            ReleasedTables.restore(ReleasedTables.NEWEST_VERSION);
        }
    }

    private final AtomicLong clock = new AtomicLong();

    @Test
    void rowsAndStatements() throws Exception {
        try (Container container = new Container()) {
            List<Class<?>> beans = List.of(App.Changed.class, App.Billing.class, App.Audit.class, Tables.class);
            container.start(
                    Deployment.of(Tables.class).change(beans, List.of()),
                    Map.of("outbox.source", "/shop", "outbox.schema", "validate"));
            Node node = Node.start(
                    new BeanParts(
                            container.beans().select(ChannelExtension.class).get(), container.beans()),
                    this);
            try {
                node.startConsumers();
                idle(node);
                eventually().untilAsserted(IdleNodeTest::assertRows);

                Effects.update("SET QUERY_STATISTICS TRUE");
                idle(node);
                assertThat(statements()).isEqualTo(STATEMENTS);
            } finally {
                node.stop(Duration.ofSeconds(5));
            }
            assertThat(Effects.strings("SELECT id FROM outbox_node")).isEmpty();
            assertThat(Effects.strings("SELECT DISTINCT stopped FROM outbox_report"))
                    .containsExactly("TRUE");
            assertThat(
                            Effects.strings(
                                    "SELECT channel FROM outbox_rollout WHERE seen_at < CURRENT_TIMESTAMP - INTERVAL '29' MINUTE"))
                    .containsExactly("orders", "orders");
        }
    }

    /** Does what a server's timers do in a minute. */
    private void idle(Node node) {
        for (int second = 0; second < 60; second++) {
            clock.addAndGet(Duration.ofSeconds(1).toNanos());
            node.tick();
            if (second % 3 == 0) {
                node.report();
            }
        }
    }

    private static void assertRows() {

        for (Rows each : ROWS) {

            assertThat(Effects.strings("SELECT CONCAT_WS(' ', " + each.columns() + ") FROM outbox_" + each.table()))
                    .containsExactlyInAnyOrderElementsOf(each.expected());
        }
    }

    /** Counts the statements on the nodes' tables, by their first word and those tables. */
    private static String statements() {
        Map<String, Integer> counts = new TreeMap<>();
        for (String row : Effects.strings(
                "SELECT CONCAT(execution_count, ' ', sql_statement) FROM information_schema.query_statistics")) {
            String tables = TABLE.matcher(row)
                    .results()
                    .map(table -> table.group(1))
                    .distinct()
                    .collect(Collectors.joining("+"));
            String[] words = row.split(" ", 3);
            if (!tables.isEmpty()) {
                counts.merge(words[1] + " " + tables, Integer.valueOf(words[0]), Integer::sum);
            }
        }
        return counts.toString();
    }

    @Override
    public Thread newThread(Runnable task) {
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        return thread;
    }

    /** Its end costs statements, so it outlasts the jumps of the clock. */
    @Override
    public Duration nodeListLease() {
        return Duration.ofHours(1);
    }

    @Override
    public long nanoTime() {
        return clock.get();
    }
}
