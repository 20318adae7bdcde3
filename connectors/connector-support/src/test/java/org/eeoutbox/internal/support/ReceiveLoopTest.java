package org.eeoutbox.internal.support;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.internal.connector.IncomingChannels;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.internal.connector.IncomingStatus.State;
import org.eeoutbox.internal.connector.StatusReporter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReceiveLoopTest {

    private final BlockingQueue<String> calls = new LinkedBlockingQueue<>();
    private final BlockingQueue<Callable<?>> fetches = new LinkedBlockingQueue<>();
    private final Queue<String> messages = new ConcurrentLinkedQueue<>();
    private final Semaphore unblock = new Semaphore(0);
    private final IncomingChannels channels = new IncomingChannels();
    private final StatusReporter status = channels.register("orders");
    private final ReceiveLoop<String> loop =
            new ReceiveLoop<>(new Scripted(), this::onNext, failure -> calls.add("error"), status);

    @BeforeEach
    void start() throws InterruptedException {
        loop.start(Thread::new);
        expect("open");
    }

    @AfterEach
    void stop() {
        unblock.release();
        loop.stopAndWait(Duration.ofMinutes(1));
    }

    @Test
    void aBlockedSubscriberDoesNotStopTheClientAndGetsOnlyWhatItRequests() throws InterruptedException {
        loop.request(2);
        fetch("blocks", "second", "third");
        expect("blocks");

        fetches.add(() -> calls.add("fetched"));
        expect("fetched");
        unblock.release();
        expect("second");
        loop.awaitSubscriber(Duration.ofMinutes(1));

        assertThat(messages).containsExactly("third");
        loop.request(Long.MAX_VALUE);
        loop.request(Long.MAX_VALUE);
        expect("third");
    }

    @Test
    void aSubscribersExceptionRedeliversAndLaterMessagesFollow() throws InterruptedException {
        loop.request(2);
        fetch("throws", "second");

        expect("throws", "redeliver throws", "second");
    }

    @Test
    void anErrorThatEndsTheDeliveryStopsTheChannel() throws InterruptedException {
        loop.request(1);
        fetch("unpollable");

        expect("finish", "close", "released");
        assertThat(status.current().state()).isEqualTo(State.STOPPED);
        assertThat(status.current().detail()).contains("OutOfMemoryError");
        assertThat(status.current().needsRestart()).isTrue();
    }

    @Test
    void aFailedClientIsReplacedAndOpeningAnotherIsNoEvidence() throws InterruptedException {
        fetches.add(() -> {
            status.receiving("a queue");
            Thread.currentThread().interrupt();
            throw new IOException("refused");
        });

        expect("close", "open");
        assertThat(status.current().state()).isEqualTo(State.NOT_RECEIVING);
        assertThat(status.current().detail()).isEqualTo("refused");
    }

    @Test
    void aPauseOfItsChannelDisconnectsAndRevokesItsMessagesUntilTheResume() throws InterruptedException {
        Assignment received = loop.assignment();
        channels.pause(Set.of("payments"));
        loop.request(1);
        fetch("first");
        expect("first");
        assertThat(received.isRevoked()).isFalse();

        channels.pause(Set.of("orders"));
        expect("finish", "close");
        assertThat(received.isRevoked()).isTrue();

        channels.pause(Set.of());
        expect("open");
        assertThat(loop.assignment().isRevoked()).isFalse();
    }

    @Test
    void aFatalFailureEndsTheLoopWithItsCause() throws InterruptedException {
        fetches.add(() -> {
            throw new LinkageError("no class");
        });

        expect("close", "released");
        assertThat(status.current())
                .extracting(IncomingStatus::state, IncomingStatus::detail, IncomingStatus::needsRestart)
                .containsExactly(State.STOPPED, "no class", true);
    }

    @Test
    void aCancelledChannelFinishesItsClientAndIsStopped() throws InterruptedException {
        loop.request(1);
        fetches.add(() -> {
            loop.cancel();
            messages.add("late");
            loop.wake();
            return null;
        });

        expect("finish", "close", "released");
        assertThat(messages).containsExactly("late");
        assertThat(status.current().state()).isEqualTo(State.STOPPED);
        assertThat(status.current().detail()).contains("cancelled");
    }

    @Test
    void aRequestForNothingIsAnErrorAndEndsTheLoop() throws InterruptedException {
        loop.request(0);

        assertThat(List.of(calls.take(), calls.take(), calls.take(), calls.take()))
                .containsExactlyInAnyOrder("error", "finish", "close", "released");
    }

    @Test
    void droppedThreadsAreReportedAndReplacedAndTheirReplacementsEndWithTheLoop() throws InterruptedException {
        stop();
        calls.clear();
        StatusReporter nextStatus = channels.register("orders");
        var next = new ReceiveLoop<>(new Scripted(), this::onNext, failure -> calls.add("error"), nextStatus);
        Semaphore drops = new Semaphore(2);
        Queue<Thread> threads = new ConcurrentLinkedQueue<>();
        try {
            next.start(work -> {
                Thread thread = new Thread(drops.tryAcquire() ? () -> {} : work);
                threads.add(thread);
                return thread;
            });
            expect("open");
            assertThat(nextStatus.current().detail()).contains("does not run the channel's threads");

            next.request(1);
            messages.add("first");
            next.wake();
            expect("first");
        } finally {
            next.stopAndWait(Duration.ofMinutes(1));
        }

        assertThat(calls).containsExactly("finish", "close", "released");
        for (Thread thread : threads) {
            MINUTES.timedJoin(thread, 1);
        }
        assertThat(threads).hasSize(4).noneMatch(Thread::isAlive);
    }

    private void fetch(String... texts) {
        fetches.add(() -> {
            messages.addAll(List.of(texts));
            loop.wake();
            return null;
        });
    }

    private void expect(String... expected) throws InterruptedException {
        for (String call : expected) {
            assertThat(calls.poll(1, MINUTES)).isEqualTo(call);
        }
    }

    private final class Scripted implements BrokerReceiver<String> {
        @Override
        public Client open(ReceiveLoop<String> opener) {
            calls.add("open");
            return new Client() {
                @Override
                public void fetch() throws Exception {
                    Callable<?> next = fetches.poll(10, TimeUnit.MILLISECONDS);
                    if (next != null) {
                        next.call();
                    }
                }

                @Override
                public boolean settle() {
                    return true;
                }

                @Override
                public void finish() {
                    calls.add("finish");
                }

                @Override
                public void close() {
                    calls.add("close");
                }
            };
        }

        @Override
        public String poll() {
            String message = messages.poll();
            if ("unpollable".equals(message)) {
                throw new OutOfMemoryError("Java heap space");
            }
            return message;
        }

        @Override
        public void redeliver(String message, Throwable failure) {
            calls.add("redeliver " + message);
        }

        @Override
        public Failure failed(Throwable failure) {
            return new Failure(failure.getMessage(), failure instanceof Error ? Recovery.RESTART : Recovery.RETRY);
        }

        @Override
        public void close() {
            calls.add("released");
        }
    }

    private void onNext(String message) {
        calls.add(message);
        if (message.equals("blocks")) {
            unblock.acquireUninterruptibly();
        } else if (message.equals("throws")) {
            throw new IllegalStateException();
        }
    }
}
