package org.eeoutbox.bench.contenders;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.eeoutbox.jpa.store.ShardHash;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.Test;

class BacklogFillTest {

    @Test
    void eventsLieInTheShardsThatCaptureWouldChoose() throws SQLException {
        try (Postgres postgres = Postgres.start()) {
            Database database = Database.create(postgres, "backlog").withOutbox();
            database.execute(PayaraOutbox.insert(new Work(250, 100)));
            database.execute(PayaraOutbox.insert(new Work(3, 1), "single", 0, "'{}'"));

            int events = 0;
            try (Connection connection = database.connect();
                    Statement statement = connection.createStatement();
                    ResultSet row =
                            statement.executeQuery("SELECT aggregatetype, aggregateid, shard FROM outbox_event")) {
                while (row.next()) {
                    assertThat(row.getInt(3))
                            .as(row.getString(2))
                            .isEqualTo(ShardHash.of(row.getString(1), row.getString(2), 8));
                    events++;
                }
            }
            assertThat(events).isEqualTo(253);
        }
    }
}
