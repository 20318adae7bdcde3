package org.eeoutbox.relay.delivery.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.eeoutbox.internal.consumer.CallJournal;
import org.eeoutbox.internal.consumer.CallOutcome;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.RecordMetadata;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.delivery.TestLog;
import org.eeoutbox.relay.delivery.presence.NodeRecord;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CrashGuardTest {

    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    private record Row(UUID node, int crashes) {}

    private final Map<UUID, Instant> nodes = new ConcurrentHashMap<>();
    private final Map<UUID, Row> rows = new ConcurrentHashMap<>();
    private final AtomicLong clock = new AtomicLong();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** One start of the application, with its connection to the journal. */
    private final class Jvm implements CallJournal {
        final NodeRecord record = new NodeRecord(UUID.randomUUID(), () -> this, Set.of("orders"), clock::get);
        final CrashGuard guard = new CrashGuard(record, Call::eventId);
        final AtomicInteger statements = new AtomicInteger();
        volatile boolean cut;
        private long renewedAt = clock.get();

        Jvm() {
            record.refresh();
            statements.set(0);
        }

        CallVerdict call(String id, Runnable body) {
            return call(event(id, START.minusSeconds(1)), true, body);
        }

        CallVerdict call(Call call, boolean quarantines, Runnable body) {
            return guard.run(call, quarantines, () -> false, () -> {
                        body.run();
                        return CallVerdict.DONE;
                    })
                    .orElseThrow();
        }

        boolean delivers(String id) {
            return call(id, () -> {}).equals(CallVerdict.DONE);
        }

        void die() {
            cut = true;
        }

        void heartbeatAfter(Duration time) {
            clock.addAndGet(time.toNanos());
            if (clock.get() - renewedAt >= Liveness.NODE_RENEWAL.toNanos()) {
                renewedAt = clock.get();
                record.refresh();
            }
        }

        private void statement() {
            statements.incrementAndGet();
            if (cut) {
                throw new IllegalStateException("no connection");
            }
        }

        @Override
        public void renew(UUID node, Set<String> channels) {
            statement();
            nodes.put(node, START.plusNanos(clock.get()));
        }

        @Override
        public Map<UUID, Instant> nodes(Set<String> channels) {
            statement();
            return Map.copyOf(nodes);
        }

        @Override
        public void remove(UUID node) {
            statement();
            nodes.remove(node);
            rows.values().removeIf(row -> row.node().equals(node));
        }

        @Override
        public int crashes(UUID call, UUID node) {
            statement();
            Row row = rows.getOrDefault(call, new Row(node, 0));
            return row.crashes() + (row.node().equals(node) ? 0 : 1);
        }

        @Override
        public void begin(UUID call, UUID node, int crashes) {
            statement();
            rows.put(call, new Row(node, crashes));
        }

        @Override
        public void end(UUID call) {
            statement();
            rows.remove(call);
        }
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    @Test
    void theFourthCrashFailsTheEventAndAnOperatorsRetryGetsACall() {
        crash("poison", 4);
        Jvm next = new Jvm();

        assertThat(next.call("poison", next::die))
                .isInstanceOfSatisfying(
                        CallVerdict.Failure.class,
                        failure -> assertThat(failure.kind()).isEqualTo(CallVerdict.Kind.PERMANENT));
        assertThat(next.delivers("sound")).isTrue();
        assertThat(next.delivers("poison")).isTrue();
        assertThat(rows).isEmpty();
    }

    @Test
    void theVerdictOutlivesAnotherCrashBeforeItIsStored() {
        crash("poison", 4);
        Jvm first = new Jvm();
        assertThat(first.delivers("poison")).isFalse();
        first.heartbeatAfter(Duration.ofSeconds(20));
        Jvm second = new Jvm();

        assertThat(second.delivers("poison")).isFalse();
        second.heartbeatAfter(NodeRecord.PROBATION);
        assertThat(rows).isEmpty();
    }

    @Test
    void withoutQuarantineItIsNotCalledAgainUntilARestart() {
        crash("poison", 4);
        Jvm next = new Jvm();
        for (int retry = 0; retry < 3; retry++) {
            assertThat(next.call(event("poison", START), false, next::die)).isNotEqualTo(CallVerdict.DONE);
            next.heartbeatAfter(Duration.ofHours(1));
        }
        next.record.stop();

        assertThat(new Jvm().delivers("poison")).isTrue();
    }

    @Test
    void anEventThatSucceedsAloneSurvivesAnyNumberOfKills() {
        crash("sound", 1);
        for (int round = 0; round < 10; round++) {
            crash("sound", 2);
            assertThat(new Jvm().delivers("sound")).isTrue();
        }
    }

    @Test
    void aSuspectWaitsForRunningCallsAndLaterOnesWaitForIt() {
        crash("suspect", 3);
        Jvm jvm = new Jvm();
        Call suspect = event("suspect", START);

        jvm.call("sound", () -> {
            assertThat(jvm.guard.run(suspect, true, () -> true, () -> CallVerdict.DONE))
                    .isEmpty();
            assertThat(jvm.guard.unrecorded(() -> true, () -> "batch")).isPresent();
        });
        jvm.call("suspect", () -> {
            assertThat(jvm.guard.unrecorded(() -> true, () -> "batch")).isEmpty();
            assertThat(jvm.guard.run(event("sound", START), true, () -> true, () -> CallVerdict.DONE))
                    .isEmpty();
        });
        assertThat(jvm.guard.unrecorded(() -> true, () -> "batch")).isPresent();
    }

    @Test
    void aHangingSuspectLetsOthersPassAndIsNotBlamedForTheirCrash() {
        crash("hanging", 3);
        Jvm jvm = new Jvm();

        jvm.call("hanging", () -> {
            Future<?> other = threads.submit(() -> jvm.call("poison", jvm::die));
            clock.addAndGet(ExclusiveCalls.LONGEST_HOLD.toNanos());
            assertThat(other).succeedsWithin(Duration.ofMinutes(1));
        });

        assertThat(new Jvm().delivers("hanging")).isTrue();
    }

    @Test
    void afterASlowSuspectOtherCallsGetAsMuchTimeBeforeTheNext() {
        Duration slow = Duration.ofSeconds(40);
        crash("first", 3);
        crash("second", 2);
        Jvm jvm = new Jvm();
        Call second = event("second", START);
        clock.addAndGet(Duration.ofSeconds(7).toNanos());

        jvm.call("first", () -> clock.addAndGet(slow.toNanos()));
        clock.addAndGet(slow.toNanos() - 1);

        assertThat(jvm.guard.run(second, true, () -> true, () -> CallVerdict.DONE))
                .isEmpty();
        assertThat(jvm.delivers("sound")).isTrue();
        clock.incrementAndGet();
        assertThat(jvm.guard.run(second, true, () -> true, () -> CallVerdict.DONE))
                .isPresent();
    }

    @Test
    void suspectsThatHangDoNotHoldUpASoundEventOneAfterAnother() {
        crash("first", 3);
        crash("second", 2);
        Jvm jvm = new Jvm();
        AtomicBoolean waiting = new AtomicBoolean();
        CompletableFuture<CallVerdict> hanging = new CompletableFuture<>();
        BooleanSupplier neverCancelled = () -> {
            waiting.set(true);
            return false;
        };

        jvm.call("first", () -> {
            Future<?> second =
                    threads.submit(() -> jvm.guard.run(event("second", START), true, neverCancelled, hanging::join));
            await().untilTrue(waiting);
            clock.addAndGet(ExclusiveCalls.LONGEST_HOLD.toNanos());

            Optional<String> sound = jvm.guard.unrecorded(() -> true, () -> "sound");

            hanging.complete(CallVerdict.DONE);
            assertThat(sound).isPresent();
            assertThat(second)
                    .as("it gives up its thread")
                    .succeedsWithin(Duration.ofMinutes(1))
                    .isEqualTo(Optional.empty());
        });
    }

    @Test
    void aSuspectWhoseTurnComesAfterTheProbationIsStillFound() {
        crash("slow", 3);
        crash("poison", 2);
        Jvm jvm = new Jvm();
        jvm.call("slow", () -> clock.addAndGet(Duration.ofMinutes(1).toNanos()));
        assertThat(jvm.guard.run(event("poison", START), true, () -> false, () -> CallVerdict.DONE))
                .isEmpty();
        jvm.heartbeatAfter(NodeRecord.PROBATION);
        assertThat(jvm.guard.records("orders", "billing", event("slow", START).event()))
                .isFalse();

        jvm.call("poison", jvm::die);

        assertThat(new Jvm().delivers("poison")).isFalse();
    }

    @Test
    void aCallThatThrowsHasEnded() {
        crash("any", 1);
        Runnable failing = () -> {
            throw new IllegalStateException();
        };

        assertThatIllegalStateException().isThrownBy(() -> new Jvm().call("failing", failing));

        assertThat(rows).isEmpty();
    }

    @Test
    void anInterruptedCallDoesNotBeginBesideASuspect() {
        crash("suspect", 3);
        Jvm jvm = new Jvm();

        jvm.call("suspect", () -> {
            Thread.currentThread().interrupt();
            Optional<String> result = jvm.guard.unrecorded(() -> false, () -> "batch");

            assertThat(Thread.interrupted()).isTrue();
            assertThat(result).isEmpty();
        });
    }

    @Test
    void eventsWithoutAnIdAreToldApartByTheirPayloads() {
        for (int i = 0; i < 4; i++) {
            Jvm jvm = new Jvm();
            jvm.call(event(Map.of(), new byte[] {1}), true, jvm::die);
        }
        Jvm next = new Jvm();

        assertThat(next.call(event(Map.of(), new byte[] {2}), true, () -> {})).isEqualTo(CallVerdict.DONE);
        assertThat(next.call(event(Map.of(), new byte[] {1}), true, () -> {})).isInstanceOf(CallVerdict.Failure.class);
    }

    @Test
    void callsWaitUntilASuspectEndsOrItsTimeRunsOut() {
        crash("quick", 3);
        crash("hanging", 2);
        Jvm jvm = new Jvm();

        jvm.call("quick", () -> assertThat(jvm.guard.isSuspectRunning()).isTrue());
        assertThat(jvm.guard.isSuspectRunning()).isFalse();

        jvm.call("hanging", () -> {
            clock.addAndGet(ExclusiveCalls.LONGEST_HOLD.toNanos() - 1);
            assertThat(jvm.guard.isSuspectRunning()).isTrue();
            clock.incrementAndGet();
            assertThat(jvm.guard.isSuspectRunning()).isFalse();
        });
    }

    @Test
    void theLogNamesOnlyEventsThatHaveMetACrash() {
        crash("suspect", 3);
        crash("bystander", 1);
        Jvm jvm = new Jvm();

        try (TestLog log = new TestLog()) {
            List.of("sound", "bystander", "suspect").forEach(id -> jvm.call(id, () -> {}));

            assertThat(log.lines("OUTBOX-392"))
                    .satisfiesExactly(
                            line -> assertThat(line).contains("event bystander", "called again"),
                            line -> assertThat(line).contains("event suspect", "called alone"));
        }
    }

    @Test
    void quickSuspectsRunOneAfterAnother() {
        crash("first", 3);
        crash("second", 2);
        Jvm jvm = new Jvm();

        jvm.call("first", () -> clock.addAndGet(Duration.ofMillis(20).toNanos()));

        assertThat(jvm.delivers("second")).isTrue();
    }

    @Test
    void aSuspectDoesNotWaitForACallThatHangs() {
        crash("suspect", 3);
        Jvm jvm = new Jvm();

        jvm.call("hanging", () -> {
            clock.addAndGet(ExclusiveCalls.LONGEST_HOLD.toNanos());

            assertThat(jvm.guard.run(event("suspect", START), true, () -> true, () -> CallVerdict.DONE))
                    .isPresent();
            assertThat(rows).as("the hanging call stays recorded").hasSize(1);
        });
    }

    @Test
    void nothingIsRecordedAfterACleanStop() {
        new Jvm().record.stop();
        await().until(nodes::isEmpty);
        Jvm next = new Jvm();
        next.heartbeatAfter(Duration.ofSeconds(1));

        assertThat(next.delivers("sound")).isTrue();
        assertThat(next.statements).hasValue(0);
    }

    @Test
    void norOnceTheOtherNodeHasShownThatItRuns() {
        Jvm peer = new Jvm();
        Jvm added = new Jvm();
        peer.heartbeatAfter(Duration.ofSeconds(15));
        added.heartbeatAfter(Duration.ZERO);

        added.call("sound", () -> assertThat(rows).isEmpty());
    }

    @Test
    void afterACrashOnlyOlderEventsAreRecordedAndOnlyForAWhile() {
        crash("any", 1);
        Jvm jvm = new Jvm();

        jvm.call(event("new", START.plusMillis(1)), true, () -> {});
        assertThat(jvm.statements).hasValue(0);
        jvm.call("old", () -> assertThat(rows).hasSize(1));
        jvm.call(
                event("ahead", START.plusSeconds(3_600)),
                true,
                () -> assertThat(rows).hasSize(1));
        jvm.heartbeatAfter(NodeRecord.PROBATION);
        jvm.call("old", () -> assertThat(rows).isEmpty());
        assertThat(nodes).hasSize(2);
        jvm.heartbeatAfter(Duration.ofMinutes(10));
        assertThat(nodes).containsOnlyKeys(jvm.record.id);
    }

    @Test
    void anUnavailableJournalStopsNoEventAndLeavesNoCount() {
        crash("any", 1);
        Jvm jvm = new Jvm();
        jvm.call("first", () -> jvm.cut = true);

        assertThat(jvm.delivers("second")).isTrue();
        jvm.cut = false;
        jvm.heartbeatAfter(Duration.ofSeconds(15));
        assertThat(rows).isEmpty();
    }

    private void crash(String id, int times) {
        for (int i = 0; i < times; i++) {
            Jvm jvm = new Jvm();
            jvm.call(id, jvm::die);
            assertThat(jvm.cut).as("it was called").isTrue();
        }
    }

    private static Call event(String id, Instant time) {
        return event(Map.of("id", id, "time", time.toString()), null);
    }

    private static Call event(Map<String, String> attributes, byte[] payload) {
        var metadata = new RecordMetadata(attributes, Map.of(), Map.of());
        return new Call(
                "orders",
                "billing",
                "Billing.on",
                new Envelope(metadata, payload),
                new CallOutcome(Runnable.class.getMethods()[0]),
                tenant -> Optional.empty());
    }
}
