package org.eeoutbox.tests.wildfly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.tests.Lab;
import org.eeoutbox.tests.TestWar;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** An application with a message-driven bean of its own and without the outbox: docs/topics/cdc.md, "Events in a bean of your own". */
@ArquillianTest
@RunAsClient
class WildFlyProjectionIT {

    private static final String SLOT = "outbox_projection";
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @Deployment(testable = false)
    static WebArchive war() throws SQLException {
        new Schema(Lab.database(), Schema.Mode.CREATE, TableNames.DEFAULT).dialect();
        execute("CREATE TABLE projection (id text); CREATE SEQUENCE projection_calls");
        TestWar war = new TestWar("projection.war").classes(Projection.class).config("outbox.cdc.slot", SLOT);
        Lab.log().forEach(war::config);
        return war.build().setManifest(new StringAsset("Dependencies: deployment.outbox-ra.rar\n"));
    }

    @Test
    void eachBatchComesUntilItsTransactionHasCommitted() throws SQLException {
        await().atMost(PATIENCE)
                .until(() -> texts("SELECT slot_name FROM pg_replication_slots WHERE active")
                        .contains(SLOT));
        for (int i = 1; i <= 3; i++) {
            execute("INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                    + " content_type, occurred_at) VALUES ('projected', 0, gen_random_uuid(), 'order', 'p" + i
                    + "', 'order.placed', 1, 'application/json', now())");
        }
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(texts("SELECT id FROM projection WHERE id LIKE 'p_'"))
                        .containsExactly("p1", "p2", "p3"));
        assertThat(texts("SELECT last_value FROM projection_calls")).containsExactly("9");
    }

    private static void execute(String sql) throws SQLException {
        try (Connection connection = Lab.database().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static List<String> texts(String sql) throws SQLException {
        try (Connection connection = Lab.database().getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            List<String> texts = new ArrayList<>();
            while (row.next()) {
                texts.add(row.getString(1));
            }
            return texts;
        }
    }
}
