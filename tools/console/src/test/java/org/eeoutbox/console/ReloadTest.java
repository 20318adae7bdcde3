package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.eeoutbox.console.Client.Reply;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A reload, like a second click, sends the last form again. */
@Tag("smoke")
class ReloadTest extends EmbeddedConsole {

    private static final String REPEATED = "has already run";

    /** Follows an action's pages up to the form that makes the change. */
    private static Reply lastForm(String url, Map<String, String> fields) {
        Reply page = OPERATOR.get(url);
        while (page.html().selectFirst("form[action*=/reveal], form.card:has([name=dryRun]):not(details form)")
                != null) {
            page = OPERATOR.submit(page, fields);
        }
        return page;
    }

    private static Reply reprocessing(UUID event, String consumer) {
        return lastForm("reprocess?id=" + event + "&consumer=" + consumer, REASON);
    }

    /** Removes the waiting events, as a relay that delivers them would, and returns their channels. */
    private static List<String> deliver() {
        List<String> channels = TABLES.sql("SELECT channel FROM outbox_waiting");
        TABLES.sql("DELETE FROM outbox_waiting");
        return channels;
    }

    @Test
    void aReloadOnAnyNodeDoesNotReprocessAgain() {
        AggregatePagesTest.parkOrder42();
        Reply preview = reprocessing(Tables.PUBLISHED, "shipping");
        OPERATOR.submit(preview, REASON);
        assertThat(deliver()).containsExactly("orders@shipping");

        Reply reloaded = OPERATOR.submit(preview, REASON);
        Reply elsewhere = OPERATOR.submit(preview, REASON, action -> action.replace("/shop/", "/filtered/"));

        assertThat(deliver()).isEmpty();
        for (Reply page : List.of(reloaded, elsewhere)) {
            assertThat(page.text()).contains(REPEATED, "will process event " + Tables.PUBLISHED, Tables.MARKUP);
            assertThat(page.html().select("x-text")).isEmpty();
        }

        String again = reloaded.html().expectFirst("a:contains(Start again)").attr("href");
        OPERATOR.submit(lastForm(again, REASON), REASON);
        assertThat(deliver()).containsExactly("orders@shipping");
    }

    @Test
    void aRepeatedReprocessIsRecognisedWhateverTheAuditsSentenceSays() {
        AggregatePagesTest.parkOrder42();
        Reply preview = reprocessing(Tables.PUBLISHED, "shipping");
        OPERATOR.submit(preview, REASON);
        assertThat(deliver()).containsExactly("orders@shipping");
        TABLES.sql("UPDATE outbox_audit SET detail = 'Reworded.'");

        assertThat(OPERATOR.submit(preview, REASON).text()).contains(REPEATED);
        assertThat(deliver()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "REVEAL")
    void noActionRunsTwice(OperatorAction action) {
        makePossible(action);
        // An erasure redacts this reason, which contains the aggregate's ID.
        Map<String, String> fields =
                action == OperatorAction.ERASE ? Map.of("reason", Tables.MARKUP, "includeUnpublished", "true") : REASON;
        Reply form = lastForm(url(action), fields);
        assertThat(OPERATOR.submit(form, fields).html().select(".notice.ok")).hasSize(1);
        List<String> audited = TABLES.audited();
        // Gives the action something to do again.
        deliver();
        TABLES.quarantineUnordered(1);

        Reply reloaded = OPERATOR.submit(form, fields);

        assertThat(reloaded.status()).isEqualTo(200);
        assertThat(reloaded.text()).contains(REPEATED);
        assertThat(TABLES.audited()).isEqualTo(audited);
        assertThat(deliver()).isEmpty();
        assertThat(TABLES.sql("SELECT id FROM outbox_quarantine WHERE sequence IS NULL"))
                .hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "REVEAL")
    void overlappingSubmissionsOnTwoNodesHaveOneEffect(OperatorAction action) throws Exception {
        makePossible(action);
        Map<String, String> fields =
                action == OperatorAction.ERASE ? Map.of("reason", Tables.MARKUP, "includeUnpublished", "true") : REASON;
        Reply form = lastForm(url(action), fields);
        List<Reply> pages;

        try (ExecutorService clicks = Executors.newFixedThreadPool(2)) {
            CyclicBarrier together = new CyclicBarrier(2);
            pages = clicks
                    .invokeAll(Stream.of("/shop/", "/filtered/")
                            .<Callable<Reply>>map(node -> () -> {
                                together.await();
                                return OPERATOR.submit(form, fields, target -> target.replace("/shop/", node));
                            })
                            .toList())
                    .stream()
                    .map(Future::resultNow)
                    .toList();
        }

        assertThat(pages).extracting(Reply::status).containsOnly(200);
        assertThat(pages)
                .filteredOn(page -> page.html().selectFirst(".notice.ok") != null)
                .hasSize(1);
        assertThat(pages).filteredOn(page -> page.text().contains(REPEATED)).hasSize(1);
        if (action.isResumable()) {
            assertThat(TABLES.sql("SELECT event_id FROM outbox_audit WHERE done"))
                    .isNotEmpty()
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void aReloadFinishesAnInterruptedDiscardAndSaysThatItDidOnlyTheRest() {
        Reply form = lastForm("discard-all?all=true", REASON);
        assertThat(OPERATOR.submit(form, REASON).text()).doesNotContain("submitted before");
        TABLES.quarantineUnordered(2);
        TABLES.sql("UPDATE outbox_quarantine SET quarantined_at = '2020-01-01T00:00:00Z'");

        assertThat(OPERATOR.submit(form, REASON).text()).contains("Finished: 2 of 2", "submitted before");
        assertThat(TABLES.sql("SELECT id FROM outbox_quarantine")).isEmpty();
    }

    @Test
    void anotherFormRunsWithTheSameTargetAndReason() {
        Reply mine = OPERATOR.get(url(OperatorAction.PAUSE));
        OPERATOR.submit(OPERATOR.get(url(OperatorAction.PAUSE)), REASON);
        OPERATOR.submit(OPERATOR.get(url(OperatorAction.RESUME)), REASON);

        OPERATOR.submit(mine, REASON);

        assertThat(TABLES.sql("SELECT channel FROM outbox_channel WHERE paused_since IS NOT NULL"))
                .containsExactly(Tables.MARKUP);
    }

    @Test
    void aReloadedBulkActionSparesAnEventThatHasFailedAgain() {
        Reply form = lastForm("republish-all?all=true", REASON);
        OPERATOR.submit(form, REASON);
        TABLES.reset();
        TABLES.sql("UPDATE outbox_quarantine SET occurred_at = '2020-01-01T00:00:00Z'");

        assertThat(OPERATOR.submit(form, REASON).text()).contains("Nothing done: 0 of 0");
        assertThat(TABLES.audited()).isEmpty();
    }

    @Test
    void formsInSeveralTabsMayShareAReason() {
        TABLES.quarantineUnordered(2);
        TABLES.processed(Tables.MARKUP, "billing", Tables.PUBLISHED);
        TABLES.processed(Tables.MARKUP, "shipping", Tables.PUBLISHED);
        TABLES.processed("orders", "mail", Tables.PUBLISHED);
        List<String> unordered = TABLES.sql("SELECT id FROM outbox_quarantine WHERE sequence IS NULL");
        List<Reply> tabs = List.of(
                reprocessing(Tables.PUBLISHED, "billing"),
                reprocessing(Tables.PUBLISHED, "shipping"),
                OPERATOR.get("discard?id=" + unordered.get(0)),
                OPERATOR.get("discard?id=" + unordered.get(1)),
                OPERATOR.get(url(OperatorAction.PAUSE)),
                OPERATOR.get("pause?channel=orders"));

        tabs.forEach(tab -> OPERATOR.submit(tab, REASON));

        assertThat(TABLES.audited()).containsExactly("reprocess", "reprocess", "discard", "discard", "pause", "pause");
    }

    @Test
    void replaysWithOtherFiltersMayShareAReason() {
        TABLES.sql("UPDATE outbox_published SET type = 'placed'");
        Reply placed = lastForm("replay?type=placed", REASON);
        TABLES.sql("UPDATE outbox_published SET type = 'paid'");
        Reply paid = lastForm("replay?type=paid", REASON);
        Reply recent = lastForm("replay?type=paid&from=2020-01-01", REASON);

        for (Reply form : List.of(paid, recent)) {
            assertThat(OPERATOR.submit(form, REASON).text()).contains("Finished: 1 of 1");
            deliver();
        }
        TABLES.sql("UPDATE outbox_published SET type = 'placed'");
        assertThat(OPERATOR.submit(placed, REASON).text()).contains("Finished: 1 of 1");
        assertThat(OPERATOR.submit(placed, REASON).text()).contains(REPEATED);
        TABLES.sql("UPDATE outbox_published SET type = 'paid'");
        for (Reply form : List.of(paid, recent)) {
            assertThat(OPERATOR.submit(form, REASON).text()).contains(REPEATED);
        }
    }

    @Test
    void eachRequestOfAScriptRuns() {
        AggregatePagesTest.parkOrder42();
        Parameters in = valid(OperatorAction.REPROCESS).with("consumer", "shipping");

        for (int i = 0; i < 2; i++) {
            Reply page = OPERATOR.send(
                    OPERATOR.form("reprocess", in.with("csrf", token()).values()));
            assertThat(page.text()).contains("will process event");
            assertThat(deliver()).containsExactly("orders@shipping");
            assertThat(OPERATOR.api("reprocess", in.values()).status()).isEqualTo(200);
            assertThat(deliver()).containsExactly("orders@shipping");
        }
    }
}
