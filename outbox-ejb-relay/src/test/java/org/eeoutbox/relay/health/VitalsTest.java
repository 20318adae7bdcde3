package org.eeoutbox.relay.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.connector.TcpProbe;
import org.eeoutbox.spi.Backlog.Standing;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VitalsTest {

    private static final OutboxEvent EVENT = new OutboxEvent(
            new UUID(0, 1),
            OutboxMessage.about("order", "42").type("t").channel("orders").build(),
            OptionalLong.of(1),
            OptionalLong.of(0),
            Instant.EPOCH,
            0,
            1);

    private final AtomicLong now = new AtomicLong();
    private final ChannelStates states = new ChannelStates(Set.of("orders"), now::get);
    private Thread probing;
    private boolean suspended;
    private Standing standing = standing(Duration.ZERO, false);

    private static Standing standing(Duration oldest, boolean paused) {
        return new Standing(1, Optional.of(oldest), 0, 0, 0, paused);
    }

    private Vitals vitals(boolean report) {
        return vitals(new HealthSettings(Duration.ofMinutes(10), Duration.ZERO, report), channel -> true);
    }

    private Vitals vitals(HealthSettings settings, Predicate<String> probe) {
        return new Vitals(
                settings,
                states,
                channel -> Optional.of(standing),
                new BacklogDetails(
                        channel -> false,
                        channel -> Optional.of(standing),
                        () -> Duration.ZERO,
                        channel -> BacklogDetails.Isolation.NONE),
                new Vitals.Surroundings(
                        now::get, work -> probing = new Thread(work), probe, Duration.ofSeconds(1), () -> suspended));
    }

    private void beatAndProbe(Vitals vitals) throws InterruptedException {
        vitals.beat(() -> {});
        probing.join();
    }

    private void pass(Duration time) {
        now.addAndGet(time.toNanos());
    }

    @Test
    void aLongWaitAtAConsumersRequestIsReportedButKeepsTheNodeReady() {
        standing = new Standing(0, Optional.empty(), 1, 1, 0, false, Optional.of(Duration.ofHours(1)));

        Verdict verdict = vitals(false).channels();

        assertThat(verdict.up()).isTrue();
        assertThat(verdict.data()).containsEntry("orders", "an event has waited 3600 s at its consumer's request");
    }

    @Test
    void aChannelsTroubleInAListedStoreIsReportedButKeepsTheNodeReady() {
        Vitals vitals = vitals(false);
        vitals.include(channel -> Optional.of("unavailable for store 'acme'"));

        assertThat(vitals.channels()).isEqualTo(Verdict.of(true, "orders", "unavailable for store 'acme'"));
        assertThat(vitals.problem("orders")).contains("unavailable for store 'acme'");
    }

    @Test
    void anAckInAListedStoreShowsThatTheBrokerIsReachable() throws InterruptedException {
        Vitals vitals = vitals(new HealthSettings(Duration.ZERO, Duration.ofSeconds(5), false), channel -> false);
        assertThat(vitals.channels().up()).isTrue();
        beatAndProbe(vitals);
        assertThat(vitals.channels().up()).isFalse();

        states.acksElsewhere().acked(EVENT, 1);

        assertThat(vitals.channels().up()).isTrue();
    }

    @Test
    void theRelayLivesAsLongAsItsHeartbeatComes() {
        Vitals vitals = vitals(false);
        vitals.beat(() -> {});
        pass(Duration.ofSeconds(29));
        assertThat(vitals.live().up()).isTrue();
        pass(Duration.ofSeconds(2));
        assertThat(vitals.live().up()).isFalse();
        vitals.beat(() -> assertThat(vitals.live().up()).isTrue());
        assertThat(vitals.live().up()).isTrue();
    }

    @Test
    void aSuspendedServerLivesUnlessItsHeartbeatStaysAwayAfterTheResume() {
        Vitals vitals = vitals(false);
        suspended = true;
        pass(Duration.ofHours(1));
        assertThat(vitals.live()).isEqualTo(Verdict.of(true, "heartbeat", "paused while the server is suspended"));

        suspended = false;
        pass(Duration.ofSeconds(29));
        assertThat(vitals.live().up()).isTrue();
        pass(Duration.ofSeconds(2));
        assertThat(vitals.live().up()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHeartbeatThatNeverReturnsIsDead(boolean whileSuspended) {
        Vitals vitals = vitals(false);
        suspended = whileSuspended;
        vitals.beat(() -> {
            pass(Duration.ofMinutes(4));
            assertThat(vitals.live().up()).isTrue();
            pass(Duration.ofMinutes(2));
            assertThat(vitals.live().up()).isFalse();
        });
    }

    @Test
    void aBrokerThatIsAwayIsNoReasonToKillTheServer() {
        Vitals vitals = vitals(false);
        states.paused("orders", Duration.ofSeconds(1), new IllegalStateException());
        states.looked(Set.of(new ShardId("orders", 0)));
        vitals.beat(() -> {});
        assertThat(vitals.live().up()).isTrue();
        assertThat(vitals.channels().up()).isFalse();
        states.resumed("orders");
        assertThat(vitals.channels().up()).isTrue();
    }

    @Test
    void aChannelThatDoesNotAnswerIsDeadUntilItDoes() {
        Vitals vitals = vitals(false);
        states.sent(EVENT);
        pass(Duration.ofSeconds(9));
        assertThat(vitals.channels().up()).isTrue();
        pass(Duration.ofSeconds(2));
        assertThat(vitals.channels().up()).isFalse();
        assertThat(vitals.channels().data()).containsEntry("orders", "no ack for 11 s");
        states.acked(EVENT, 1);
        assertThat(vitals.channels().up()).isTrue();
    }

    @Test
    void aBrokerThatHasConfirmedSinceIsNotAwayInThePauseThatFollows() throws IOException, InterruptedException {
        int nobody;
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            nobody = socket.getLocalPort();
        }
        Vitals vitals = vitals(
                new HealthSettings(Duration.ZERO, Duration.ofMinutes(10), false),
                channel -> TcpProbe.mayBeReachable("127.0.0.1:" + nobody));
        vitals.channels();
        beatAndProbe(vitals);
        assertThat(vitals.channels().up()).isFalse();
        pass(Duration.ofSeconds(5));
        states.sent(EVENT);
        states.acked(EVENT, 1);
        vitals.beat(() -> {});
        pass(Duration.ofSeconds(3));
        assertThat(vitals.channels().up()).isTrue();
    }

    @Test
    void anUnreachableBrokerIsProbedUntilItRecoversEvenIfNobodyAsks() throws InterruptedException {
        Vitals vitals =
                vitals(new HealthSettings(Duration.ZERO, Duration.ofSeconds(10), false), channel -> now.get() > 0);
        assertThat(vitals.problem("orders")).isEmpty();
        beatAndProbe(vitals);
        assertThat(vitals.problem("orders")).contains("broker unreachable");

        pass(Duration.ofMinutes(5));
        beatAndProbe(vitals);

        assertThat(vitals.channels().up()).isTrue();
    }

    @Test
    void anEventThatWaitsForTooLongIsToldUnlessAnOperatorWantsIt() {
        standing = standing(Duration.ofMinutes(11), false);
        assertThat(vitals(false).channels().up()).isFalse();
        assertThat(vitals(true).channels().up()).as("reported only").isTrue();
        assertThat(vitals(true).channels().data()).containsEntry("orders", "oldest event has waited 660 s");
        standing = standing(Duration.ofMinutes(11), true);
        assertThat(vitals(false).channels().up()).isTrue();
        assertThat(vitals(false).channels().data()).containsEntry("orders", "paused by an operator");
    }

    /** As while its broker is maintained. */
    @Test
    void aChannelThatAnOperatorHasPausedNeedsNoBroker() {
        Vitals vitals = vitals(false);
        states.sent(EVENT);
        pass(Duration.ofSeconds(11));
        assertThat(vitals.channels().up()).isFalse();
        standing = standing(Duration.ZERO, true);
        assertThat(vitals.channels().up()).isTrue();
    }

    @Test
    void theNodeIsReadyWhileTheTablesAnswer() {
        Vitals vitals = vitals(false);
        assertThat(vitals.ready().up()).isFalse();
        vitals.listener().looked(Set.of());
        assertThat(vitals.ready().up()).isTrue();
        vitals.listener().storeFailed(new IllegalStateException());
        assertThat(vitals.ready().up()).isFalse();
        vitals.listener().storeRecovered();
        assertThat(vitals.ready().up()).isTrue();
    }

    @Test
    void theTablesAreNotReportedUnreachableBeforeTheFirstPoll() {
        Vitals vitals = vitals(false);
        assertThat(vitals.ready().data()).containsEntry("tables", "not checked yet");
        vitals.listener().storeFailed(new IllegalStateException());
        assertThat(vitals.ready().data()).containsEntry("tables", "not reachable");
    }
}
