package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.tests.serverdefaults.QuarkusShop.eventually;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("smoke")
class QuarkusLocalIT extends ShopFailures {

    private QuarkusShop shop;

    @Override
    AppServer startServer(Path directory, List<Application> applications) throws IOException {
        shop = new QuarkusShop(singly.database, Stream.empty());
        return shop.create();
    }

    @Override
    boolean serves(Channel channel) {
        return !QuarkusShop.NEED_EJB.contains(channel);
    }

    @Override
    List<Application> both() {
        return List.of(singly);
    }

    @AfterAll
    void stopTheShop() {
        if (shop != null) {
            shop.close();
        }
    }

    @Test
    void quarkussOwnChannelWorks() {
        shop.assertThatQuarkussOwnChannelWorks();
    }

    /** Last, since the next process has an empty mailbox. */
    @Test
    @Order(Integer.MAX_VALUE)
    void eachEffectHappensOnceAndInOrderAcrossAKill() throws IOException {
        shop.assertThatEffectsSurviveAKill();
    }

    @Test
    void aHealthyApplicationLogsNoWarning() {
        assertThat(healthyLog)
                .anyMatch(line -> line.contains("OUTBOX-200"))
                .anyMatch(line -> line.matches(".*OUTBOX-225 This is EE Outbox [0-9].*"))
                .noneMatch(line -> line.matches(".*(WARN|ERROR).*(eeoutbox|agroal|hibernate|arjuna).*"));
    }

    @Test
    void aFailingConsumerHasItsEventParkedWhileTheOtherGoesOn() {
        shop.call("send", "id=poison,fine&number=1");

        eventually().untilAsserted(() -> {
            assertThat(shop.database.rows("SELECT channel FROM outbox_quarantine WHERE aggregateid = 'poison'"))
                    .containsExactly("parcels@customs");
            assertThat(shop.effects("poison")).containsExactly("carrier 1");
            assertThat(shop.effects("fine")).containsExactly("carrier 1", "customs 1");
        });
    }

    @Test
    void aPausedConsumerCatchesUpAfterItsResume() throws IOException {
        OutboxOperations operations = shop.database.operations();
        int start = shop.process().logText().length();
        assertThat(operations
                        .pauseConsumer("parcels", "customs", Intent.because("OPS-1"))
                        .done())
                .isTrue();
        shop.process().awaitLog(start, "OUTBOX-370");

        shop.call("send", "id=paused&number=1");

        eventually().untilAsserted(() -> {
            assertThat(shop.effects("paused")).containsExactly("carrier 1");
            assertThat(shop.database.rows("SELECT channel FROM outbox_published WHERE aggregateid = 'paused'"))
                    .containsExactly("parcels");
        });
        operations.resumeConsumer("parcels", "customs", Intent.because("OPS-1"));
        eventually().untilAsserted(() -> assertThat(shop.effects("paused")).containsExactly("carrier 1", "customs 1"));
    }

    @Test
    void aScheduledEventComesWhenItIsDue() {
        shop.call("remind", "id=later");

        eventually().untilAsserted(() -> assertThat(shop.effects("later")).containsExactly("reminder 1"));
    }

    @Test
    void anEventPrecedesItsFollowUpsAndHasWhatItsObserversAdded() {
        shop.call("submit", "id=reviewed");
        String types =
                "SELECT type FROM outbox_published WHERE aggregateid = 'reviewed' AND channel = 'parcels' ORDER BY sequence";
        eventually().until(() -> shop.database.rows(types).size() == 5);

        assertThat(shop.database.rows(types)).containsExactly("submitted", "sent", "sent", "sent", "sent");
        eventually().untilAsserted(() -> assertThat(shop.effects("reviewed")).contains("first-plain-private-last 0"));
    }

    @ParameterizedTest
    @CsvSource({
        "first, Declined by first",
        "plain, Declined by plain",
        "private, Declined by private",
        "last, Declined by last",
        "audit, Declined by the audit",
        "refused, is null"
    })
    void aCaughtExceptionOfFireFailsTheCommit(String id, String cause) {
        assertThat(shop.process().post("singly/extras/submit", "id=" + id).body())
                .contains("RollbackException", cause);
        assertThat(shop.effects(id)).isEmpty();
    }

    @Test
    void aRejectedEventOfAnObserverBeforeTheCompletionRollsBack() {
        assertThat(shop.process().post("singly/extras/checkout", "").statusCode())
                .isEqualTo(500);
        shop.call("checkout", "id=accepted");

        assertThat(shop.effects("null")).isEmpty();
        eventually()
                .untilAsserted(() ->
                        assertThat(shop.effects("accepted")).containsExactly("carrier 1", "checkout 0", "customs 1"));
    }

    @ParameterizedTest
    @CsvSource({
        "staged, succeeds, 200, 1",
        "staged, throws, 1, 2",
        "staged, nacks, 1, 2",
        "staged, marks, 1, 2",
        "unawaited, succeeds, 1, 1",
        "unawaited, throws, 200, 2",
        "unawaited, marks, 1, 2",
        "unawaited, conflicts, 1, 2",
        "no-inbox, succeeds, 1, 1",
        "no-inbox, throws, 1, 2"
    })
    void besideAUniOnlyTheSuccessfulCallTakesEffect(String channel, String firstCall, int events, int successfulCall) {
        String prefix = channel + "-" + firstCall + "-";
        String[] ids = IntStream.range(0, events).mapToObj(i -> prefix + i).toArray(String[]::new);

        shop.deliver(channel, ids);

        assertThat(shop.database.rows("SELECT aggregate, number FROM effect WHERE aggregate LIKE '" + prefix + "%'"))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(ids).map(id -> id + " " + successfulCall).toList());
    }

    @ParameterizedTest
    @CsvSource({"succeeds, 1, 1", "fails, 2, 2", "nacks, 2, 1", "marks, 2, 1"})
    void aReturnedUniIsAwaitedAndTakesEffectOnce(String firstCall, int call, int callWithoutTransaction) {
        shop.deliver("unis", "uni-" + firstCall);

        assertThat(shop.effects("uni-" + firstCall))
                .containsExactly(
                        "both " + call,
                        "inbox " + call,
                        "mandatory " + call,
                        "plain " + callWithoutTransaction,
                        "transaction " + call);
    }

    @Test
    void aTimeoutCancelsAUniAndRollsItBack() {
        shop.deliver("endless", "endless");

        assertThat(shop.effects("endless")).containsOnly("after-cancel 1");
    }

    @Test
    void withoutSecurityTheConsoleIsClosedAndSaysWhy() {
        HttpResponse<String> response = shop.process().get("singly/outbox-console/api/overview");

        assertThat(response.statusCode()).isEqualTo(403);
        assertThat(response.body()).contains("Add a security extension");
    }

    @Test
    void aUniFiresInTheConsumersTransaction() {
        shop.deliver("staged", "fires-throws");

        assertThat(shop.effects("fires-throws")).contains("staged 2");
        eventually()
                .untilAsserted(() ->
                        assertThat(shop.effects("fires-throws")).containsExactly("carrier 2", "customs 2", "staged 2"));
    }

    @Test
    void besideAUniAProducerCommitsNothingWithoutItsEvent() {
        assertThat(shop.process()
                        .post("singly/extras/produce", "id=producer-throws")
                        .statusCode())
                .isEqualTo(500);
        assertThat(shop.effects("producer-throws")).isEmpty();

        shop.call("produce", "id=producer-throws");

        eventually()
                .untilAsserted(() -> assertThat(shop.effects("producer-throws"))
                        .containsExactly("carrier 1", "customs 1", "producer 2"));
    }

    @Test
    void aFinalConsumerThatRollsBackIsRetried() {
        shop.deliver("finals", "closed");

        assertThat(shop.effects("closed")).containsExactly("class 2", "constructor 2", "method 2");
        assertThat(shop.process().get("singly/remote/mails?channel=finals").body())
                .contains("closed");
    }

    /** The shop injects an {@code Event<Object>}, so only the key shows that the events were to come from Kafka. Quarkus then refuses it. */
    @Test
    void aSharedClassThatMakesAChannelLocalIsReported() {
        assertThatThrownBy(() -> shop.startAnother("mp.messaging.incoming.payments.topic=payments")
                        .close())
                .hasMessageContainingAll(
                        "OUTBOX-385 Channel 'payments'", "mp.messaging.incoming.payments.connector=outbox-kafka");
    }

    @Test
    void healthHasTheThreeChecks() {
        assertThat(shop.process().get("q/health/live").body())
                .containsIgnoringWhitespaces("\"name\":\"outbox-relay\",\"status\":\"UP\"");
        assertThat(shop.process().get("q/health/ready").body())
                .containsIgnoringWhitespaces(
                        "\"name\":\"outbox-tables\",\"status\":\"UP\"",
                        "\"name\":\"outbox-channels\",\"status\":\"UP\"")
                .doesNotContain("starting");
    }

    @Test
    void theMetricsHaveTheNamesOfTheAlerts() throws IOException {
        List<String> names = Pattern.compile("outbox_[a-z_]+")
                .matcher(Files.readString(Path.of("../../../docs/operations/alerts.yml"))
                        .replaceAll("(?m)^ *(#|summary:|description:).*", ""))
                .results()
                .map(found -> found.group())
                // These need a replication slot, or a broker's channel.
                .filter(name ->
                        !name.matches("outbox_(log_retained_bytes|consumer_receiving|consumer_records_lost_total)"))
                .toList();

        assertThat(shop.process().get("q/metrics").body()).contains(names);
    }

    @Test
    void smallRyesConnectorIsRefusedWithTheLineToWrite() {
        assertThatThrownBy(() -> shop.startAnother("mp.messaging.outgoing.parcels.connector=smallrye-kafka")
                        .close())
                .hasMessageContaining("Write 'mp.messaging.outgoing.parcels.connector=outbox-kafka'");
    }

    @Test
    void batchesAreRefusedByName() {
        assertThatThrownBy(() -> shop.startAnother("outbox.consumer.orders.batch-size=50")
                        .close())
                .hasMessageContainingAll("does not support batches", "'orders'");
    }

    @Test
    void aConsumerThatWouldChangeHandsAfterTheBuildFailsTheStart() {
        assertThatThrownBy(() -> shop.startAnother("mp.messaging.incoming.news.connector=outbox-kafka")
                        .close())
                .hasMessageContaining("extras.News.on");
    }
}
