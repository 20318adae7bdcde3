package org.eeoutbox.tests.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.KafkaTopic;
import org.eeoutbox.tests.Lab;
import org.eeoutbox.tests.TestWar;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/**
 * The database's log, and not a look at the tables, tells the relay of what another program has written. Each server is
 * given the resource adapter in its own way; on Payara Micro the demo and its tests do the same.
 */
@ArquillianTest
@RunAsClient
public abstract class LogContract {

    private static final Duration PATIENCE = Duration.ofSeconds(90);

    /** A heartbeat that cannot be what an event has left by, and what is soon beside it. */
    private static final Duration HEARTBEAT = Duration.ofMinutes(1);

    private static final Duration SOON = Duration.ofSeconds(20);

    private static final String INSERT = "INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid,"
            + " type, schema_version, sequence, content_type, payload, occurred_at)"
            + " VALUES ('orders', 0, ?, 'order', ?, 'order.placed', 1, 1, 'application/json', ?, now())";

    /**
     * The application that follows the log.
     *
     * @return the archive
     */
    protected static WebArchive war() {
        TestWar war = Shops.war("log").config("outbox.relay.heartbeat", HEARTBEAT.toString());
        Lab.log().forEach(war::config);
        return war.build()
                .addAsLibrary(Classpath.jar("org.eeoutbox.ra.relay.LogListener").toFile());
    }

    @Test
    void whatAnotherProgramHasWrittenLeavesAtOnceAlsoAfterTheStreamWasCut() throws SQLException {
        int first = awaitStreamOtherThan(0);
        try (KafkaTopic topic = new KafkaTopic("log")) {
            assertLeavesSoon(topic);
            query("SELECT pg_terminate_backend(" + first + ")::int");
            awaitStreamOtherThan(first);
            assertLeavesSoon(topic);
        }
    }

    private static void assertLeavesSoon(KafkaTopic topic) throws SQLException {
        String id = UUID.randomUUID().toString();
        Instant written = Instant.now();
        try (Connection connection = Lab.database().getConnection();
                PreparedStatement insert = connection.prepareStatement(INSERT)) {
            insert.setObject(1, UUID.randomUUID());
            insert.setString(2, id);
            insert.setBytes(3, "{}".getBytes(StandardCharsets.UTF_8));
            insert.executeUpdate();
        }
        ConsumerRecord<String, byte[]> record = topic.await(candidate -> id.equals(candidate.key()));
        assertThat(Duration.between(written, Instant.ofEpochMilli(record.timestamp())))
                .isLessThan(SOON);
    }

    /** The process that sends the log; waits until there is one. */
    private static int awaitStreamOtherThan(int previous) {
        return await().atMost(PATIENCE)
                .until(
                        () -> query("SELECT coalesce(max(pid), 0) FROM pg_stat_replication WHERE state = 'streaming'"),
                        pid -> pid != 0 && pid != previous);
    }

    private static int query(String sql) throws SQLException {
        try (Connection connection = Lab.database().getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getInt(1);
        }
    }
}
