package org.eeoutbox.jpa.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.Set;
import org.eeoutbox.jpa.InnoDbServer;
import org.eeoutbox.jpa.MySqlServer;
import org.eeoutbox.jpa.schema.EventColumns;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
@Tag("guard")
class MySqlOutboxStoreIT extends InnoDbStoreContract {

    private static MySqlServer mySql;

    @BeforeAll
    static void start() {
        mySql = MySqlServer.start();
    }

    @AfterAll
    static void stop() throws SQLException {
        close(mySql);
    }

    @Test
    void newEventsFollowBlockedOnesAfterAutoIncrementWasReset() throws SQLException {
        put(SHARD, "a", 1, "first");
        put(SHARD, "a", 2, "second");
        execute("INSERT INTO outbox_waiting (" + EventColumns.ALL + ", reason) SELECT " + EventColumns.ALL
                + ", 'blocked' FROM outbox_event");
        execute("TRUNCATE outbox_event");
        another().open(Set.of("orders"));
        put(SHARD, "a", 3, "third");
        assertThat(
                        texts(
                                "SELECT sequence, position FROM outbox_event UNION ALL SELECT sequence, position FROM outbox_waiting ORDER BY position"))
                .containsExactly("1", "2", "3");
    }

    @Override
    InnoDbServer server() {
        return mySql;
    }
}
