package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.jpa.jdbc.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
class LargeSequenceTest {

    private static final String ID = "019aa000-0000-7000-8000-000000000001";

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID();

    @Test
    void theDetailsExplainItAndTheJsonHasOnlyTheNumber() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url, "sa", "secret")) {
            Sql sql = Sql.verbatim(connection);
            run("schema migrate");
            sql.execute("INSERT INTO outbox_channel (channel, shards) VALUES ('orders', 1)");
            sql.execute(
                    "INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                            + " content_type, occurred_at, sequence) VALUES ('orders', 0, '" + ID
                            + "', 'order', '42', 'placed', 1, 'text/plain', NOW(), 1)");

            for (String command : List.of("find --state pending", "show " + ID, "inspect order 42", "inspect " + ID)) {
                sql.execute("UPDATE outbox_event SET sequence = 1");
                assertThat(run(command)).contains(ID).doesNotContain("10^15");

                sql.execute("UPDATE outbox_event SET sequence = 1000000000000001");
                assertThat(run(command)).doesNotContain("10^15");
                if (!command.startsWith("find")) {
                    assertThat(run(command + " --details"))
                            .contains("1000000000000001")
                            .containsOnlyOnce("outbox.aggregate.retention");
                }
                assertThat(run(command + " --output json"))
                        .contains("1000000000000001")
                        .doesNotContain("10^15");
            }
        }
    }

    private String run(String command) {
        Map<String, String> environment = Map.of("OUTBOX_URL", url, "OUTBOX_USER", "sa", "OUTBOX_PASSWORD", "secret");
        return InProcess.run(environment, command.split(" ", -1)).out();
    }
}
