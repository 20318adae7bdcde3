package org.eeoutbox.jpa.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.jpa.capture.DirectCapture;
import org.eeoutbox.jpa.inbox.DirectInbox;
import org.eeoutbox.jpa.inbox.SeparateInbox;
import org.eeoutbox.jpa.retention.Retention;
import org.eeoutbox.jpa.retention.RetentionPeriods;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.spi.AesGcmProtector;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's code carries on with the tables and rows of each release. An aggregate's id says what state it was in. */
abstract class UpgradeContract extends ApplicationUpgradeContract {

    private static final Set<String> CHANNELS = Set.of("orders", "paused");
    private static final Set<String> FLOORS = Set.of("floors");
    private static final List<String> EXPIRING = List.of("published", "audit", "inbox", "inbox_sequence");
    private static final List<String> LASTING =
            List.of("schema", "channel", "shard", "aggregate", "event", "waiting", "blocked", "quarantine");

    private ReleasedData released;

    UpgradeContract(String product) {
        super(product);
    }

    @java.lang.annotation.Retention(RetentionPolicy.RUNTIME)
    @ParameterizedTest
    @MethodSource("releases")
    @interface OnEachRelease {}

    static Stream<Release> releases() {
        return Release.since(Release.FIRST);
    }

    static Stream<Release> releasesWithFloors() {
        return Release.since(Release.SECOND);
    }

    private void restore(Release release) throws Exception {
        released = restore(release, "");
        store.open(CHANNELS);
    }

    @OnEachRelease
    void operatorsFindEveryEventInItsState(Release release) throws Exception {
        restore(release);
        assertThat(counts(EXPIRING)).doesNotContainValue(0L);
        assertThat(counts(LASTING)).doesNotContainValue(0L);
        assertThat(Arrays.stream(EventState.values())
                        .flatMap(state -> find(state).stream())
                        .map(EventInfo::id))
                .hasSameElementsAs(released.eventIds());
        assertThat(find(EventState.WAITING))
                .map(event -> event.aggregate().id() + " "
                        + event.waiting().orElseThrow().reason())
                .containsExactlyInAnyOrder(
                        "retry retry",
                        "retry blocked",
                        "held blocked",
                        "due delayed",
                        "later delayed",
                        "replay replay");
        assertThat(find(EventState.QUARANTINED))
                .map(event -> event.failure().orElseThrow())
                .hasSize(2)
                .containsOnly(new EventInfo.Failure(1, "Rejected", TEXT));
    }

    @OnEachRelease
    @Tag("guard")
    void pendingAndDueEventsArePublishedUnchangedAndInOrder(Release release) throws Exception {
        restore(release);
        assertBacklogIsPublished();
        assertThat(find(EventState.WAITING))
                .map(event -> event.aggregate().id())
                .containsExactlyInAnyOrder("held", "held", "later");
        operations.resume("paused", INTENT);
        assertReleased(publish(), "paused 1 after 0");
        if (released.restartedAt().isPresent()) {
            assertReleased(
                    publish(FLOORS),
                    "restarted 1 after 0",
                    "restarted " + released.restartedAt().getAsLong() + " after 0",
                    "started 1000000000000001 after 0");
        }
        assertThat(find(EventState.PENDING)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("releasesWithFloors")
    @Tag("guard")
    void idleCountersExpireAndAggregatesContinueAboveTheRaisedFloors(Release release) throws Exception {
        restore(release);
        publish(FLOORS);
        Duration week = Duration.ofDays(7);
        RetentionPeriods periods = new RetentionPeriods(week, week, week, Optional.of(Duration.ofDays(1)));
        new Retention(as("outbox_relay"), schema, periods, List.of(), System::nanoTime).run();
        assertThat(count("aggregate"))
                .as("restarted and started, which were not marked as idle")
                .isEqualTo(2);

        for (String id : List.of("gone", "restarted", "started")) {
            OutboxMessage message = OutboxMessage.about("order", id)
                    .type("new")
                    .channel("floors")
                    .build();
            DirectCapture.append(application, schema, SHARDS, message);
        }
        long first = released.restartedAt().orElseThrow();
        assertThat(byAggregate(publish(FLOORS)))
                .containsExactly(
                        // The pass has raised the floor for new counters by a second, above the highest one.
                        "gone " + (first + 1_000_000) + " after 0",
                        "restarted " + (first + 1) + " after " + first,
                        "started " + first + " after 0");
    }

    @OnEachRelease
    @Tag("guard")
    void sequencesCanBeRestartedAfterTheMigration(Release release) throws Exception {
        restore(release);
        assertBacklogIsPublished();
        assertThat(operations.restartSequences(INTENT).done()).isTrue();
        DirectCapture.append(
                application,
                schema,
                SHARDS,
                OutboxMessage.about("order", "history")
                        .type("new")
                        .channel("orders")
                        .build());
        assertThat(byAggregate(publish())).singleElement().asString().matches("history \\d{16} after 0");
    }

    @OnEachRelease
    void encryptedPayloadsAreReadableAfterAKeyRotation(Release release) throws Exception {
        restore(release);
        AesGcmProtector protector = rotatedKeys();
        republishQuarantine();
        replay("history");
        assertThat(publish())
                .map(OutboxEvent::message)
                .filteredOn(message -> message.contentType().equals(AesGcmProtector.CONTENT_TYPE))
                .hasSize(4)
                .allSatisfy(
                        message -> assertThat(protector.reveal(message.payload().orElseThrow()))
                                .asString(UTF_8)
                                .isEqualTo("{\"id\":\"" + message.aggregateId() + "\",\"secret\":\"" + TEXT + "\"}"));
    }

    @OnEachRelease
    @Tag("guard")
    void newEventsFollowTheStoredOnesInTheirSequenceAndShard(Release release) throws Exception {
        restore(release);
        for (String id : List.of("pending", "retry", "history", "held", TEXT)) {
            DirectCapture.append(
                    application,
                    schema,
                    SHARDS,
                    OutboxMessage.about("order", id)
                            .type("new")
                            .channel("orders")
                            .build());
        }
        List<OutboxEvent> published = publish();
        assertThat(byAggregate(published))
                .containsSequence("pending 5 after 4", next("pending", 5))
                .containsSequence("retry 3 after 2", next("retry", 3))
                .containsSequence(TEXT + " 1 after 0", next(TEXT, 1))
                .contains(next("history", 3))
                .noneMatch(event -> event.startsWith("held"));
        assertThat(published.stream()
                        .collect(Collectors.groupingBy(
                                event -> event.message().aggregateId(),
                                Collectors.mapping(OutboxEvent::shard, Collectors.toSet()))))
                .allSatisfy((id, shards) -> assertThat(shards).as(id).hasSize(1));
    }

    @OnEachRelease
    void quarantinedEventsAreRepublishedAndUnblockTheirSuccessors(Release release) throws Exception {
        restore(release);
        publish();
        republishQuarantine();
        assertReleased(publish(), "held 1 after 0", "held 2 after 1", "held 3 after 2", "skipped 2 after 1");
        assertThat(counts(List.of("quarantine", "blocked")).values()).containsOnly(0L);
    }

    @OnEachRelease
    void historyIsReplayed(Release release) throws Exception {
        restore(release);
        publish();
        replay("history");
        assertReleased(publish(), "history 1 after 0", "history 2 after 1", "history 3 after 2");
    }

    @OnEachRelease
    @Tag("guard")
    void storedInboxKeysStillDeduplicate(Release release) throws Exception {
        restore(release);
        assertThat(receive(own("/shop", 7))).isEqualTo("REPEAT");
        assertThat(List.of(
                        own("/renamed", 7),
                        foreign("3f2b8c1e-5d4a-4b6f-9a7c-0e1d2c3b4a59"),
                        foreign("42"),
                        foreign("é".repeat(255)),
                        ReceivedEvent.of(TEXT)))
                .map(this::receive)
                .containsOnly("UNORDERED_DUPLICATE");
        assertThat(receive(foreign("43"))).isEqualTo("IN_ORDER");

        // The first release stored a UUID without its source.
        Map<String, String> elsewhere = Map.of("source", "/refunds", "id", "3f2b8c1e-5d4a-4b6f-9a7c-0e1d2c3b4a59");
        assertThat(receive(ReceivedEvent.ofCloudEvent(elsewhere::get).orElseThrow()))
                .isEqualTo(release == Release.FIRST ? "UNORDERED_DUPLICATE" : "IN_ORDER");
    }

    /** Up to release 6, such beans shared their keys and their sequence. */
    @OnEachRelease
    @Tag("guard")
    void beansWithOneNameAndSeparateKeysEachContinueFromTheStoredRows(Release release) throws Exception {
        restore(release);
        List<SeparateInbox> beans = Stream.of("search", "reports")
                .map(channel -> new SeparateInbox(application, schema, "billing", channel))
                .toList();

        assertThat(beans).map(bean -> bean.receive(own("/shop", 7))).containsOnly("REPEAT");
        assertThat(beans).map(bean -> bean.receive(foreign("42"))).containsOnly("UNORDERED_DUPLICATE");
        assertThat(beans).map(bean -> bean.receive(own("/shop", 8))).containsOnly("IN_ORDER");
        assertThat(beans).map(bean -> bean.receive(own("/shop", 8))).containsOnly("REPEAT");
        assertThat(beans).map(bean -> bean.receive(foreign("43"))).containsOnly("IN_ORDER");
    }

    @OnEachRelease
    void theInboxContinuesFromItsStoredSequence(Release release) throws Exception {
        restore(release);
        assertThat(receive(own("/shop", 6))).isEqualTo("INVERSION");
        assertThat(receive(own("/shop", 8))).isEqualTo("IN_ORDER");
    }

    @OnEachRelease
    @Tag("guard")
    void retentionArchivesAndRemovesOnlyWhatHasExpired(Release release) throws Exception {
        restore(release);
        Map<String, Long> expiring = counts(EXPIRING);
        Map<String, Long> lasting = counts(LASTING);
        assertThat(retain(Duration.ofDays(7))).isEmpty();
        assertThat(counts(EXPIRING)).isEqualTo(expiring);

        List<OutboxEvent> archived = retain(Duration.ofHours(1));
        // An archive gets one partition after another, the default one last.
        archived.sort(Comparator.comparingLong(OutboxEvent::position));
        assertReleased(
                archived,
                "history 1 after 0",
                "history 2 after 1",
                "history 3 after 2",
                "replay 1 after 0",
                "skipped 1 after 0");
        assertThat(counts(EXPIRING).values()).containsOnly(0L);
        assertThat(counts(LASTING)).isEqualTo(lasting);
        assertBacklogIsPublished();
    }

    /** The first new event of an aggregate. */
    private String next(String id, long last) {
        return released.restartedAt().isPresent()
                ? id + " " + released.restartedAt().getAsLong() + " after 0"
                : id + " " + (last + 1) + " after " + last;
    }

    private void assertBacklogIsPublished() {
        assertReleased(
                publish(),
                "due",
                "pending 1 after 0",
                "pending 2 after 1",
                "pending 3 after 2",
                "pending 4 after 3",
                "pending 5 after 4",
                "replay 1 after 0",
                "retry 1 after 0",
                "retry 2 after 1",
                "retry 3 after 2",
                "skipped 3 after 1",
                "unordered",
                TEXT + " 1 after 0");
    }

    private void assertReleased(List<OutboxEvent> events, String... expected) {
        assertThat(byAggregate(events)).containsExactly(expected);
        events.forEach(released::assertUnchanged);
    }

    /** The sort is stable: each aggregate's events stay in the given order. */
    private static List<String> byAggregate(List<OutboxEvent> events) {
        return events.stream()
                .sorted(Comparator.comparing(event -> event.message().aggregateId()))
                .map(UpgradeContract::describe)
                .toList();
    }

    private static String describe(OutboxEvent event) {
        String id = event.message().aggregateId();
        return event.sequence().isEmpty()
                ? id
                : id + " " + event.sequence().orElseThrow() + " after "
                        + event.previousSequence().orElseThrow();
    }

    private List<OutboxEvent> publish() {
        return publish(CHANNELS);
    }

    private void replay(String aggregateId) {
        operations.replay(
                EventCriteria.in(EventState.PUBLISHED).aggregateId(aggregateId).between(Instant.EPOCH, Instant.now()),
                INTENT,
                progress -> {});
    }

    private String receive(ReceivedEvent event) {
        return DirectInbox.receive(application, schema, "billing", event);
    }

    private static ReceivedEvent own(String source, int sequence) {
        Map<String, String> attributes = Map.ofEntries(
                Map.entry("id", "01900000-0000-7000-8000-00000000000" + sequence),
                Map.entry("source", source),
                Map.entry("channel", "orders"),
                Map.entry("aggregatetype", "order"),
                Map.entry("subject", TEXT),
                Map.entry("sequence", Integer.toString(sequence)),
                Map.entry("previoussequence", Integer.toString(sequence - 1)));
        return ReceivedEvent.ofCloudEvent(attributes::get).orElseThrow();
    }

    private static ReceivedEvent foreign(String id) {
        return ReceivedEvent.ofCloudEvent(Map.of("source", "/payments", "id", id)::get)
                .orElseThrow();
    }

    private Map<String, Long> counts(List<String> tables) {
        return tables.stream().collect(Collectors.toMap(table -> table, this::count));
    }
}
