package org.eeoutbox.jpa.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Outcome;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Today's store and operations carry on with the requests to reprocess and the stack traces that releases since the fifth have
 * stored. An aggregate's id names the state of its request. ReleasedRequestsTest delivers them to consumers.
 */
@NullMarked
abstract class RequestUpgradeContract extends PauseUpgradeContract {

    private static final String BILLING = "orders@billing";

    RequestUpgradeContract(String product) {
        super(product);
    }

    static Stream<Release> releasesWithRequests() {
        return Release.since(Release.FIFTH);
    }

    @ParameterizedTest
    @MethodSource("releasesWithRequests")
    void requestsKeepTheirStackTracesAndAreClaimed(Release release) throws Exception {
        restore(release, "requests");

        assertThat(operations.stackTrace(idOf(EventState.WAITING, BILLING, "retry")))
                .get()
                .asString()
                .contains("Cannot bill.", "RequestShop$Consumers.placed", "IOException: No printer " + TEXT);
        assertThat(operations.stackTrace(idOf(EventState.QUARANTINED, BILLING, "quarantined")))
                .get()
                .asString()
                .contains("PermanentFailureException: Invalid " + TEXT);

        republishQuarantine();
        assertThat(publish(Set.of(BILLING, "shipments@tracking")))
                .allMatch(request -> ReprocessRequest.isMarked(request.message().headers()))
                .map(request -> request.message().aggregateId())
                .containsExactlyInAnyOrder("pending", "retry", "quarantined", "copy");
    }

    @ParameterizedTest
    @MethodSource("releasesWithRequests")
    void theReleasesConsumersTakeANewRequestOnceTheEarlierOneIsDone(Release release) throws Exception {
        restore(release, "requests");
        try (Statement statement = connection.createStatement()) {
            // As if the release's relay still ran.
            statement.execute("UPDATE outbox_consumer SET seen_at = '2037-01-01 00:00:00'");
            // The restore has moved the dates, but a look-up by id begins at the time in that id.
            statement.execute("UPDATE outbox_published SET published_at = '2037-01-01 00:00:00'");
        }

        assertThat(reprocess("done").done()).isTrue();
        for (String id : List.of("pending", "retry", "quarantined")) {
            assertThat(reprocess(id).explanation()).startsWith("The earlier request");
        }
    }

    private Outcome reprocess(String aggregate) {
        return operations.reprocess(idOf(EventState.PUBLISHED, "orders", aggregate), "billing", INTENT);
    }

    private UUID idOf(EventState state, String channel, String aggregate) {
        EventCriteria criteria = EventCriteria.in(state).channel(channel).aggregateId(aggregate);
        return operations.find(criteria, 1, Optional.empty()).events().get(0).id();
    }
}
