package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.cli.FailedOrder.EVENT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command reports what it repeats, replaces and leaves. */
@NullMarked
@Tag("full")
class TruthfulReportsTest {
    private static final String HISTORY = " --from 2020-01-01 --until 2999-01-01";
    private static final String DRY_RUN = " --reason test --dry-run";
    private static final String COLUMNS =
            "channel, id, aggregatetype, aggregateid, type, shard, position, schema_version, content_type, occurred_at";

    @AutoClose
    private final FailedOrder order;

    TruthfulReportsTest() throws SQLException {
        order = new FailedOrder();
    }

    @Test
    void aSecondReplayCountsTheSameEvents() throws SQLException {
        publish("orders", 2_999);
        String replay = "replay --channel orders" + HISTORY;
        assertThat(order.change(replay, 0)).contains("Done: 3000 of 3000");
        order.sql.update("INSERT INTO outbox_published (" + COLUMNS + ", published_at) SELECT " + COLUMNS
                + ", NOW() FROM outbox_waiting");
        order.sql.update("DELETE FROM outbox_waiting");

        assertThat(order.run(replay + DRY_RUN, 0)).contains(": 3000 of 3000").doesNotContain("6000");
        assertThat(order.change(replay, 0)).contains("Done: 3000 of 3000");
        assertThat(order.channelsIn("waiting")).hasSize(3_000);
    }

    @Test
    void aCatchUpsPreviewCountsAReplayedEventOnce() throws SQLException {
        order.sql.update("DELETE FROM outbox_published");
        publish("orders", 300);
        order.sql.update("INSERT INTO outbox_published (" + COLUMNS + ", published_at) SELECT " + COLUMNS
                + ", NOW() FROM outbox_published");
        String catchUp = "catch-up --channel orders --consumer billing" + HISTORY;

        assertThat(order.run(catchUp + DRY_RUN, 0)).contains(": 300 of 300").doesNotContain("600 of");
        assertThat(order.change(catchUp, 0)).contains("Done: 300 of 300");
    }

    @Test
    void aReplayNamesTheConsumersWhoseEffectsRepeat() throws SQLException {
        order.sql.update("""
                INSERT INTO outbox_consumer (channel, consumer, idempotent, seen_at, types, types_seen_at) VALUES
                  ('orders', 'Mailer', FALSE, NOW(), 'order.placed', NOW()),
                  ('orders', 'Refunds', FALSE, NOW(), 'order.refunded', NOW()),
                  ('orders', 'Removed', FALSE, DATEADD(DAY, -1, NOW()), NULL, NULL),
                  ('parcels', 'Printer', FALSE, DATEADD(DAY, -1, NOW()), NULL, NULL)
                """);

        assertThat(order.run("replay" + HISTORY + DRY_RUN, 0))
                .contains("'Mailer' of the channel 'orders' is not @Idempotent")
                .doesNotContain("'billing'", "Refunds", "Removed", "Printer");

        // The parcel comes after the events that the preview examines.
        publish("orders", 1_000);
        publish("parcels", 1);
        assertThat(order.run("replay" + HISTORY + DRY_RUN, 0)).contains("'Mailer'", "'Printer'");
        assertThat(order.run("replay --channel orders --type order.placed" + HISTORY + DRY_RUN, 0))
                .contains("'Mailer'")
                .doesNotContain("Refunds", "Printer");
    }

    @Test
    void anErasureNamesTheChannelsThatStillHaveTheAggregate() throws SQLException {
        publish("parcels", 5);
        publish("others", 1);
        order.sql.update("UPDATE outbox_published SET aggregateid = '549' WHERE channel = 'others'");
        addPending("mails", 1);
        order.sql.update("INSERT INTO outbox_aggregate (channel, aggregatetype, aggregateid, last_sequence)"
                + " VALUES ('expired', 'order', '548', 1)");
        String erase = "erase --include-unpublished %s order 548";
        String remaining = "still have data with this type and ID: expired, mails, parcels.";

        assertThat(order.run("erase orders order 548" + DRY_RUN, 1)).contains("unpublished events", remaining);
        assertThat(order.run(erase.formatted("orders") + DRY_RUN, 0)).contains(remaining);
        assertThat(order.change(erase.formatted("orders"), 0))
                .contains("is erased only on the channel 'orders'.", remaining);
        assertThat(order.change(erase.formatted("typo"), 1)).contains("on the channel 'typo'", remaining);
        order.change(erase.formatted("expired"), 0);
        order.change(erase.formatted("mails"), 0);
        assertThat(order.change(erase.formatted("parcels"), 0))
                .contains("The aggregate is erased.")
                .doesNotContain("still have");
    }

    @Test
    void anErasureOnAMistypedChannelDoesNotPassForDone() throws SQLException {
        order.sql.update(
                "INSERT INTO outbox_inbox_sequence (consumer, source, aggregatetype, aggregateid, last_sequence, seen_on)"
                        + " VALUES ('billing', '/shop', 'order', '548', 1, CURRENT_DATE)");

        assertThat(order.run("erase typo order 548" + DRY_RUN, 0))
                .contains("No table has data of this aggregate on the channel 'typo'", "Only its inbox sequences")
                .doesNotContain("The aggregate is erased");
    }

    @Test
    void aSecondRepairDoesNotSilentlyUndoTheFirst(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("event.json");
        String target = " " + EVENT + " --consumer billing --payload-file " + file;
        String shown = order.run("show" + target, 0);
        Files.writeString(file, "[1]");
        assertThat(order.change("repair" + target, 0)).doesNotContain("already repaired");
        Files.writeString(file, "[2]");

        assertThat(order.run("repair" + target + DRY_RUN, 0)).contains("already repaired by");
        String condition = shown.replaceFirst("(?s).*( --if-unchanged \\w+).*", "$1");
        assertThat(order.change("repair" + target + condition, 1)).contains("content has changed");
        assertThat(order.run("show --payload --consumer billing " + EVENT, 0)).contains("[1]");
    }

    @Test
    void aRefusedDiscardNamesTheCommandThatWorks() throws SQLException {
        addPending("orders", 2);
        UUID second = addPending("orders", 3);
        assertThat(order.change("repair --tombstone " + second, 1)).contains("pause its channel first");
        order.change("pause orders", 0);

        assertThat(order.change("retry " + second, 1)).doesNotContain("pause its channel");
        assertThat(order.change("discard " + second, 1))
                .doesNotContain("pause its channel")
                .contains("outboxctl discard --include-unpublished");

        order.change("discard --include-unpublished --channel orders --type type.3 --until 2999-01-01", 0);
        assertThat(order.sql.strings("SELECT type FROM outbox_event")).containsExactly("type.2");
    }

    private void publish(String channel, int events) throws SQLException {
        order.sql.update(
                "INSERT INTO outbox_published (" + COLUMNS + ", published_at) SELECT ?, RANDOM_UUID(), 'order', '548',"
                        + " 'order.placed', 0, NEXT VALUE FOR outbox_position, 1, 'text/plain', NOW(), NOW()"
                        + " FROM SYSTEM_RANGE(1, " + events + ")",
                channel);
    }

    private UUID addPending(String channel, int sequence) throws SQLException {
        UUID id = UUID.randomUUID();
        order.sql.update(
                "INSERT INTO outbox_event (" + COLUMNS + ", sequence) VALUES (?, ?, 'order', '548', ?, 0,"
                        + " NEXT VALUE FOR outbox_position, 1, 'text/plain', NOW(), ?)",
                channel,
                id,
                "type." + sequence,
                sequence);
        return id;
    }
}
