package org.eeoutbox.internal.connector;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;
import org.eeoutbox.internal.connector.IncomingStatus.Partition;
import org.eeoutbox.internal.connector.IncomingStatus.State;
import org.junit.jupiter.api.Test;

class StatusReporterTest {

    private static final Partition FIRST = new Partition("orders", 0);

    private long seconds;
    private final IncomingChannels channels =
            new IncomingChannels(() -> Instant.ofEpochSecond(seconds), () -> seconds * 1_000_000_000L);
    private final StatusReporter status = channels.register("orders");

    private void assertState(State state, long since) {
        assertThat(channels.status("orders").state()).isEqualTo(state);
        assertThat(channels.status("orders").since()).contains(Instant.ofEpochSecond(since));
    }

    @Test
    void callsThatReturnAreNoEvidence() {
        status.started();
        for (seconds = 0; seconds <= 30; seconds++) {
            status.callBegins();
            assertState(State.STARTING, 0);
        }

        assertState(State.NOT_RECEIVING, 0);
    }

    @Test
    void aClientThatHangsDoesNotReceive() {
        status.started();
        status.receiving("a queue");
        seconds = 10;
        status.callBegins();
        seconds = 40;
        assertState(State.RECEIVING, 0);

        seconds = 41;
        assertState(State.NOT_RECEIVING, 10);
        assertThat(status.receiving("a queue")).isTrue();
        assertState(State.RECEIVING, 41);
    }

    @Test
    void anOutageKeepsItsTimeThroughRetriesAndShowsItsLastCause() {
        seconds = 20;
        status.notReceiving("first", Duration.ofSeconds(15));
        seconds = 100;
        status.callBegins();
        status.notReceiving("second");

        assertState(State.NOT_RECEIVING, 5);
        assertThat(status.current().detail()).isEqualTo("second");
    }

    @Test
    void aStopIsFinalUntilTheChannelHasAnotherSubscriber() {
        status.stopped("fenced", false);
        status.stopped("later", false);
        status.receiving("a topic");
        assertState(State.STOPPED, 0);
        assertThat(status.current().detail()).isEqualTo("fenced");

        channels.register("orders").receiving("a topic");
        assertState(State.RECEIVING, 0);
        channels.register("orders").notReceiving("refused");
        assertState(State.NOT_RECEIVING, 0);
    }

    @Test
    void aLateListenerLearnsOfEverythingOnceAndALagEndsWithItsClient() {
        List<DoubleSupplier> lags = new ArrayList<>();
        List<Long> losses = new ArrayList<>();
        status.partitions(Map.of(FIRST, () -> 7));
        status.lost(FIRST, 10, 40);

        channels.listen(new IncomingChannels.Listener() {
            @Override
            public void partition(String channel, Partition partition, DoubleSupplier lag) {
                lags.add(lag);
            }

            @Override
            public void lost(String channel, long offsets) {
                losses.add(offsets);
            }
        });
        status.partitions(Map.of(FIRST, () -> 8));
        status.lost(FIRST, 50, 52);

        assertThat(losses).containsExactly(30L, 2L);
        assertThat(status.current().lost()).isEqualTo(32);
        assertThat(lags).map(DoubleSupplier::getAsDouble).containsExactly(8.0);
        status.clientClosed();
        assertThat(lags.get(0).getAsDouble()).isNaN();
    }
}
