package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import javax.sql.DataSource;
import org.eeoutbox.internal.consumer.CallJournal;
import org.eeoutbox.internal.report.Bottleneck;
import org.eeoutbox.internal.report.ConsumerReport;
import org.eeoutbox.internal.report.ConsumerReport.Calls;
import org.eeoutbox.internal.report.ConsumerReport.Intake;
import org.eeoutbox.internal.report.ConsumerReport.LongCall;
import org.eeoutbox.internal.report.ConsumerReport.PartitionShare;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.DescribedConsumer.InboxUse;
import org.eeoutbox.internal.report.DescribedConsumer.Source;
import org.eeoutbox.internal.report.DescribedConsumer.TakenType;
import org.eeoutbox.internal.report.FailureSummary;
import org.eeoutbox.internal.report.NodeDescription;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.internal.report.NodeReport;
import org.eeoutbox.internal.report.Reception;
import org.eeoutbox.internal.report.ReportWriter;
import org.eeoutbox.internal.report.ReportWriter.Conflict;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.jpa.store.presence.JdbcCallJournal;
import org.eeoutbox.jpa.store.presence.JdbcNodeDirectory;
import org.eeoutbox.jpa.store.presence.JdbcReportWriter;
import org.eeoutbox.jpa.store.presence.NodeReports;
import org.eeoutbox.jpa.store.presence.ReportTable;
import org.eeoutbox.jpa.store.presence.ReportedNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The nodes' reports with the relay's role, on every database. */
abstract class ReportTableContract extends CallJournalContract {

    private static final String LONG_AGO = "UPDATE outbox_report SET seen_at = TIMESTAMP '2020-01-01 00:00:00'";

    private final AtomicInteger statements = new AtomicInteger();

    @AfterEach
    void removeReports() throws SQLException {
        tables.execute("DELETE FROM outbox_report");
        tables.execute("DELETE FROM outbox_node_consumer");
    }

    @Test
    @Tag("guard")
    void aReportIsReadAsItWasWrittenAlsoAfterItsRowsWereRemoved() throws SQLException {
        ConsumerReport sick = new ConsumerReport(
                "orders",
                "billing",
                new Intake(
                        Reception.NOT_RECEIVING,
                        7L,
                        Duration.ofHours(1),
                        Duration.ofSeconds(3),
                        new PartitionShare(0, 6)),
                new Calls(
                        new LongCall("shop.Billing.on", Duration.ofSeconds(40), true),
                        2,
                        true,
                        false,
                        Bottleneck.MAX_RATE),
                new FailureSummary("SQLException", "22001"));
        NodeReport report = report("1@a", "kafka:it's", sick, consumer("mailer"));
        ReportWriter writer = writer();

        writer.write(report);
        assertThat(reports().running()).extracting(ReportedNode::report).containsExactly(report);
        tables.execute("DELETE FROM outbox_report WHERE consumer = 'mailer'");
        writer.write(report);
        assertThat(reports().running()).extracting(ReportedNode::report).containsExactly(report);

        writer.stopped();
        assertThat(reports().running()).isEmpty();
    }

    @Test
    void anUnchangedReportOfAHundredChannelsTakesTwoStatements() throws SQLException {
        NodeReport report = new NodeReport(UUID.randomUUID(), "1@a", new HashMap<>(), new ArrayList<>(), Map.of());
        for (int i = 0; i < 100; i++) {
            report.destinations().put("channel-" + i, "local");
            report.consumers().add(new ConsumerReport("channel-" + i, "billing", Intake.LOCAL, Calls.NONE, null));
        }
        ReportWriter writer = writer();
        writer.write(report);
        tables.execute(LONG_AGO);
        statements.set(0);

        writer.write(report);

        assertThat(statements).hasValue(2);
        assertThat(reports().running()).hasSize(1);
    }

    @Test
    void onlyARunningNodeWithAnotherDestinationIsAConflict() throws SQLException {
        writer().write(report("dead", "kafka:old"));
        tables.execute(LONG_AGO);
        ReportWriter laptop = writer();
        assertThat(laptop.write(report("laptop", "local"))).isEmpty();
        writer().write(report("twin", "kafka:orders"));
        ReportWriter server = writer();
        NodeReport own = report("server", "kafka:orders");

        assertThat(server.write(own)).containsExactly(new Conflict("orders", "laptop", "local"));
        laptop.stopped();
        assertThat(server.write(own)).isEmpty();
    }

    @Test
    void oldReportsAreRemovedExceptTheLastOfAMissingConsumer() throws SQLException {
        writer().write(report("replaced", "kafka:orders", consumer("billing"), consumer("removed")));
        writer().write(report("missing", "kafka:orders", consumer("mailer")));
        tables.execute(LONG_AGO);

        writer().write(report("new", "kafka:orders", consumer("billing")));

        assertThat(reports().consumers()).containsExactly("orders@billing", "orders@mailer");
        assertThat(reports().lastOfMissing("orders@mailer")).isPresent();
    }

    @Test
    void aLocalConsumerWasRemovedIfAnotherNodeHasTakenOverItsChannel() throws SQLException {
        ReportWriter old = writer();
        old.write(report("old", "local", new ConsumerReport("orders", "billing", Intake.LOCAL, Calls.NONE, null)));
        old.stopped();
        assertThat(reports().lastOfMissing(BILLING)).isPresent();

        writer().write(report("new", "local"));

        assertThat(reports().lastOfMissing(BILLING)).isEmpty();
    }

    @Test
    @Tag("guard")
    void aDescriptionIsReadAsItWasWrittenAndListedWhileItsNodeRuns() throws SQLException {
        NodeDirectory directory = new JdbcNodeDirectory(schema.runner(ofRelay));
        CallJournal journal = new JdbcCallJournal(schema.runner(ofRelay));
        NodeDescription node = description();
        assertThat(directory.describe(node)).isTrue();
        assertThat(directory.describe(node)).isTrue();
        assertThat(directory.read(Set.of(node.id())).get(node.id()).node()).isEqualTo(node);
        assertThat(directory.poll().orElseThrow().running()).doesNotContain(node.id());

        journal.renew(node.id(), Set.of("orders"));
        assertThat(directory.poll().orElseThrow().running()).contains(node.id());
        tables.execute("UPDATE outbox_node SET seen_at = TIMESTAMP '2020-01-01 00:00:00'");
        tables.execute("UPDATE outbox_node_consumer SET described_at = TIMESTAMP '2020-01-01 00:00:00'");
        directory.describe(description());
        assertThat(directory.poll().orElseThrow().silent()).contains(node.id());

        journal.remove(node.id());
        directory.describe(description());
        assertThat(directory.read(Set.of(node.id()))).isEmpty();
    }

    @Test
    @Tag("guard")
    void theScriptOfVersionTenCanBeRepeated() throws SQLException {
        NodeDirectory directory = new JdbcNodeDirectory(schema.runner(ofRelay));
        NodeDescription node = description();
        directory.describe(node);

        try (Connection connection = owner().getConnection()) {
            for (String statement : new Scripts(schema.dialect(), schema.names()).statements(10)) {
                Sql.verbatim(connection).execute(statement);
            }
        }

        assertThat(directory.read(Set.of(node.id()))).containsKey(node.id());
    }

    @Test
    void partitionsAreForeignOnlyIfEveryNodeOfTheGroupHasReportedItsShare() throws SQLException {
        member("shop", "billing", new PartitionShare(2, 6));
        member("shop", "mailer", new PartitionShare(1, 6));
        member("crm", "crm", new PartitionShare(6, 6));
        assertThat(reports().foreignPartitions(BILLING)).contains(new PartitionShare(3, 6));
        assertThat(reports().foreignPartitions("orders@crm")).isEmpty();

        assertNoAlarmBeside("a node with the other partitions", member("shop", "billing", new PartitionShare(3, 6)));
        assertNoAlarmBeside("a node in a rebalance", member("shop", "billing", null));
        assertNoAlarmBeside("a release with other topics", member("shop-2", "billing", new PartitionShare(4, 7)));
        ReportWriter undescribed = writer();
        undescribed.write(report("undescribed", "kafka:orders", consumer("audit")));
        assertNoAlarmBeside("a node without a description", undescribed);
    }

    @Test
    void aNodeLogsThatSomebodyElseHoldsPartitions() throws SQLException {
        tables.execute("DELETE FROM outbox_node"); // Other tests leave nodes that write no report.
        List<String> lines = new ArrayList<>();
        Logger log = Logger.getLogger("org.eeoutbox.store");
        log.setFilter(line -> lines.add(new SimpleFormatter().formatMessage(line)));
        try {
            member("crm", "crm", new PartitionShare(6, 6));
            member("shop", "billing", new PartitionShare(2, 6));
            member("shop", "billing", new PartitionShare(4, 6));
        } finally {
            log.setFilter(null);
        }

        assertThat(lines)
                .filteredOn(line -> line.startsWith("OUTBOX-136"))
                .singleElement()
                .asString()
                .contains("4 of the 6 partitions of channel 'orders'");
    }

    @Test
    void anotherApplicationWithAnotherNameForTheChannelIsSomebodyElse() throws SQLException {
        member("shop", "billing", new PartitionShare(3, 6));
        member("/crm", "sales", "shop", "crm", new PartitionShare(3, 6));

        assertThat(reports().foreignPartitions(BILLING)).contains(new PartitionShare(3, 6));
        assertThat(reports().foreignPartitions("sales@crm")).contains(new PartitionShare(3, 6));
    }

    @Test
    void aSilentNodeThatMayHoldTheOtherPartitionsIsRemembered() throws SQLException {
        member("shop", "billing", new PartitionShare(3, 6));
        tables.execute(LONG_AGO + ", node_name = 'silent'");
        tables.execute("DELETE FROM outbox_node");
        ReportWriter writer = member("shop", "billing", new PartitionShare(3, 6));

        assertThat(reports().silentMember(BILLING).map(node -> node.report().name()))
                .contains("silent");
        assertThat(writer.hasMissedEvents("orders")).isTrue();
    }

    private void assertNoAlarmBeside(String node, ReportWriter writer) throws SQLException {
        assertThat(reports().foreignPartitions(BILLING)).as(node).isEmpty();
        writer.stopped();
        assertThat(reports().foreignPartitions(BILLING))
                .as("just after its stop")
                .isEmpty();
        tables.execute(LONG_AGO + " WHERE stopped = TRUE");
        assertThat(reports().foreignPartitions(BILLING)).isPresent();
    }

    private ReportWriter member(String group, String consumer, PartitionShare share) {
        return member("/shop", "orders", group, consumer, share);
    }

    private ReportWriter member(
            String application, String channel, String group, String consumer, PartitionShare share) {
        Intake intake = new Intake(Reception.RECEIVING, 0L, Duration.ZERO, Duration.ZERO, share);
        NodeReport report =
                report("1@a", "kafka:orders", new ConsumerReport(channel, consumer, intake, Calls.NONE, null));
        var described = new DescribedConsumer(
                new Source(channel, group, true), consumer, new InboxUse(true, false), Set.of(), Set.of());
        new JdbcNodeDirectory(schema.runner(ofRelay))
                .describe(new NodeDescription(report.id(), application, List.of(described)));
        ReportWriter writer = writer();
        writer.write(report);
        return writer;
    }

    private static NodeDescription description() {
        Set<TakenType> types = Set.of(new TakenType("", ""), new TakenType("it's/a\ntype 日", "Card.Barred"));
        var consumer = new DescribedConsumer(
                new Source("orders", "shop", true),
                "billing",
                new InboxUse(true, false),
                Set.of("Billing.on", "Billing.of"),
                types);
        return new NodeDescription(UUID.randomUUID(), "/shop", List.of(consumer));
    }

    private static NodeReport report(String name, String destination, ConsumerReport... consumers) {
        return new NodeReport(UUID.randomUUID(), name, Map.of("orders", destination), List.of(consumers), Map.of());
    }

    private static ConsumerReport consumer(String name) {
        return new ConsumerReport(
                "orders", name, new Intake(Reception.RECEIVING, null, Duration.ZERO, Duration.ZERO), Calls.NONE, null);
    }

    private NodeReports reports() throws SQLException {
        return schema.runner(ofRelay).read(sql -> new ReportTable(sql).read());
    }

    private ReportWriter writer() {
        return new JdbcReportWriter(new SqlRunner(counting(DataSource.class, ofRelay), schema::context), () -> 0);
    }

    private <T> T counting(Class<T> type, T target) {
        return type.cast(Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().endsWith("Statement")
                            || method.getName().equals("commit")) {
                        statements.incrementAndGet();
                    }
                    Object result = method.invoke(target, arguments);
                    return method.getName().equals("getConnection")
                            ? counting(Connection.class, (Connection) result)
                            : result;
                }));
    }
}
