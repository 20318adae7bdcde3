package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("smoke")
class NodesTest {

    @Test
    void theNodesAreListedWithoutReadingAnyChannelsBacklog() throws SQLException {
        try (FailedOrder outbox = new FailedOrder()) {
            outbox.sql.execute("SET QUERY_STATISTICS_MAX_ENTRIES 1000");
            outbox.sql.execute("SET QUERY_STATISTICS TRUE");

            assertThat(outbox.run("nodes", 0)).contains("No node reports here");

            assertThat(outbox.sql.strings("SELECT LOWER(sql_statement) FROM information_schema.query_statistics"))
                    .anyMatch(statement -> statement.contains("outbox_report"))
                    .noneMatch(statement -> statement.contains("outbox_waiting where channel"));
        }
    }
}
