package org.eeoutbox.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.cli.FailedOrder.EVENT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.eeoutbox.spi.AesGcmProtector;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command that has had no effect says so, and why. Its exit code is the one that scripts know. */
@NullMarked
@Tag("full")
class NoEffectTest {

    private static final String KEY = "a:" + "A".repeat(32);
    private static final String HISTORY = " --channel orders --from 2020-01-01 --until 2999-01-01";
    private static final String CATCH_UP = "catch-up --consumer billing" + HISTORY;

    @AutoClose
    private final FailedOrder order;

    @SuppressWarnings("NullAway.Init")
    private Path file;

    NoEffectTest() throws SQLException {
        order = new FailedOrder();
    }

    @BeforeEach
    void chooseFile(@TempDir Path folder) {
        file = folder.resolve("event.json");
    }

    @Test
    void exportedCiphertextIsCalledThatAndRepairsNothing() throws SQLException {
        encrypt();

        assertThat(export("")).contains("ciphertext", "--decrypt", "OUTBOX_PAYLOAD_KEYS");
        assertThat(repair()).contains("is unchanged").doesNotContain("repaired");
    }

    @Test
    void clearTextThatWasNotEditedChangesTheEventOnlyUnderANewKey() throws SQLException {
        encrypt();
        order.environment.put("OUTBOX_PAYLOAD_KEYS", KEY);
        assertThat(export(" --decrypt")).doesNotContain("ciphertext");
        assertThat(file).hasContent("[-25]");

        assertThat(repair()).contains("is unchanged");

        order.environment.put("OUTBOX_PAYLOAD_KEYS", "b:" + "B".repeat(32) + "," + KEY);
        assertThat(repair()).contains("was repaired", "until you retry it");
    }

    @Test
    void aRepeatedRepairStillSucceeds() {
        String command = "repair --set-header fixed=yes " + order.copy;

        assertThat(order.change(command, 0)).contains("was repaired");
        assertThat(order.change(command, 0)).contains("is unchanged");
    }

    @Test
    void thePublishedPayloadIsShownWithAPointerToTheRepairedOne() throws IOException {
        assertThat(export(" --decrypt")).contains("saved as it is stored").doesNotContain("--consumer");
        Files.writeString(file, "[25]");
        repair();

        assertThat(order.run("show --payload " + EVENT, 0)).contains("[-25]", "add --consumer billing");
        assertThat(order.run("show --payload --consumer billing " + EVENT, 0)).contains("[25]");
    }

    @Test
    void anEventThatWasProcessedIsNotDeliveredAgain() throws SQLException {
        order.sql.update("DELETE FROM outbox_quarantine");
        order.sql.update("INSERT INTO outbox_inbox (consumer, event_id) VALUES ('billing', ?)", EVENT.toString());

        assertThat(order.change("republish --consumer billing " + EVENT, 2)).contains("has already processed it");
        assertThat(order.change(CATCH_UP, 1)).contains("Nothing done", "in its inbox");
        assertThat(order.change("replay" + HISTORY, 0))
                .contains("'billing' ignores 1 of the 1 events, because its inbox", "discarded for it");
    }

    @Test
    void anEmptySelectionIsExplained() throws SQLException {
        assertThat(order.change("replay --type other" + HISTORY, 1)).contains("Nothing done", "outbox.retention");
        assertThat(order.change(CATCH_UP + " --type other", 1))
                .contains("outbox.retention")
                .doesNotContain("inbox");
        assertThat(order.change("discard --include-unpublished --type other" + HISTORY, 1))
                .contains("No unpublished event matches");

        order.sql.update(
                "INSERT INTO outbox_rollout (channel, consumer, type, remedy, started_at, seen_at, expected_from)"
                        + " VALUES ('orders', 'billing', 'order.paid', 'catch-up', NOW(), NOW(), NOW())");
        assertThat(order.change(CATCH_UP, 1)).contains("takes none", "order.paid");
    }

    @Test
    void aRetryByFiltersNamesTheCommandForTheQuarantine() throws SQLException {
        order.backOff();
        order.quarantineFor("mailer");

        assertThat(order.change("retry --all", 0)).contains("were not retried", "--failed");

        order.change("retry --all --failed", 0);
        assertThat(order.channelsIn("quarantine")).isEmpty();
    }

    @Test
    void aPauseThatHoldsTheEventsUpIsNamed() throws SQLException {
        order.change("pause orders", 0);
        order.change("pause orders --consumer billing", 0);

        assertThat(order.change("republish --all", 0)).contains("once the consumer 'billing' is resumed");
        order.sql.update("DELETE FROM outbox_waiting");
        assertThat(order.change(CATCH_UP, 0)).contains("once the consumer 'billing' is resumed");
        assertThat(order.change("replay" + HISTORY, 0)).contains("once the channel 'orders' is resumed");
        assertThat(order.change("resume orders --consumer billing", 0)).contains("channel itself is still paused");

        order.sql.update("UPDATE outbox_subscription SET parks = FALSE");
        order.change("pause orders --consumer billing", 0);
        assertThat(order.change("resume orders", 0)).contains("once the consumer 'billing' is resumed");
    }

    @Test
    void aPauseDoesNotStopAnExternalReader() throws SQLException {
        order.sql.update("UPDATE outbox_channel SET shards = -1 WHERE channel = 'orders'");

        assertThat(order.change("pause orders", 0)).contains("does not stop its events", "external reader");
    }

    @Test
    void aDiscardedEventIsCalledThat() throws SQLException {
        order.change("discard " + EVENT, 0);

        for (String command : new String[] {"retry ", "discard ", "repair --tombstone "}) {
            assertThat(order.change(command + EVENT, 1))
                    .contains("'billing'", "discarded it at", "(test)")
                    .doesNotContain("was published");
        }
        order.sql.update("DELETE FROM outbox_published");
        assertThat(order.change("retry " + EVENT, 1)).contains("'billing'", "discarded it at");
    }

    @Test
    void aRepairNamesTheBackOffThatRemains() throws SQLException {
        order.backOff();

        assertThat(order.change("repair --set-header fixed=yes " + EVENT, 0))
                .contains("headers [fixed].", "next retry is due at", "unless you retry it now");

        order.change("retry " + EVENT, 0);
        assertThat(order.change("repair --tombstone " + EVENT, 0)).doesNotContain("next retry");
    }

    @Test
    void aDiscardAsksForAPauseOnlyIfTheConsumerMayRun() throws SQLException {
        String preview = "discard --include-unpublished --consumer billing --reason test --dry-run";
        assertThat(order.run(preview, 0)).contains("is not paused");
        order.sql.update(
                "INSERT INTO outbox_report (node, node_name, started_at, stopped, seen_at, channel, consumer, reception)"
                        + " VALUES (RANDOM_UUID(), 'shop-1', NOW(), FALSE, NOW(), 'orders', 'billing', 'local')");
        assertThat(order.run(preview, 0)).contains("is not paused");

        order.sql.update("UPDATE outbox_report SET stopped = TRUE, seen_at = DATEADD(MINUTE, -2, NOW())");
        assertThat(order.run(preview, 0)).doesNotContain("is not paused");

        order.sql.update("UPDATE outbox_report SET stopped = FALSE, seen_at = NOW(), consumer = 'billing-2'");
        assertThat(order.run(preview, 0)).doesNotContain("is not paused");
    }

    private void encrypt() throws SQLException {
        byte[] payload = AesGcmProtector.withKeys(KEY).protect("[-25]".getBytes(UTF_8));
        for (String table : new String[] {"published", "quarantine"}) {
            order.sql.update(
                    "UPDATE outbox_" + table + " SET content_type = ?, payload = ?",
                    AesGcmProtector.CONTENT_TYPE,
                    payload);
        }
    }

    private String export(String options) {
        return order.run("show " + EVENT + " --payload-file " + file + options, 0);
    }

    private String repair() {
        return order.change("repair " + EVENT + " --consumer billing --payload-file " + file, 0);
    }
}
