package org.eeoutbox.faults;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.eeoutbox.faults.Downstream.Call;
import org.eeoutbox.faults.Misbehaviour.Kind;
import org.jspecify.annotations.NullMarked;

/** Makes the consumers of one run misbehave, and records their calls. Thread-safe. */
@NullMarked
final class Script implements Downstream.Responder {

    private final long seed;
    private final String run;
    private final boolean repairable;
    private final Map<Subject, Integer> calls = new ConcurrentHashMap<>();
    private final Map<Subject, Kind> misbehaved = new ConcurrentHashMap<>();
    private final Map<Subject, Incident> incidents = new ConcurrentHashMap<>();
    private final Queue<String> log = new ConcurrentLinkedQueue<>();
    private final long begun = System.nanoTime();
    private final Set<String> failedInOutage = ConcurrentHashMap.newKeySet();
    private final ServiceOutage service = new ServiceOutage(Duration.ofSeconds(2));
    private final EndlessCalls endless = new EndlessCalls();
    private volatile boolean outage;

    /** One event at one consumer. */
    record Subject(String consumer, String key) {}

    /** An event that hangs or keeps failing until it is resolved, at the {@code nanoTime} {@code due} or later. */
    record Incident(Subject subject, Kind kind, long due, CountDownLatch resolution) {

        void resolve() {
            resolution.countDown();
        }

        boolean isResolved() {
            return resolution.getCount() == 0;
        }
    }

    /** If events are not {@code repairable}, a poison event behaves like a broken one. */
    Script(long seed, String run, boolean repairable) {
        this.seed = seed;
        this.run = run;
        this.repairable = repairable;
    }

    /** While it is down, all of shipping's calls fail, also those with probes. */
    ServiceOutage service() {
        return service;
    }

    EndlessCalls endless() {
        return endless;
    }

    @Override
    public void interruptedAfter(Duration time) {
        log.add((System.nanoTime() - begun) / 1_000_000 + " ms a call was interrupted after " + time);
        endless.interruptedAfter(time);
    }

    /** During an outage, shipping throws on all events that it would otherwise process, except probes. */
    void startOutage() {
        failedInOutage.clear();
        outage = true;
    }

    void endOutage() {
        outage = false;
    }

    int failedInOutage() {
        return failedInOutage.size();
    }

    @Override
    public String respond(Call call) throws InterruptedException {
        Misbehaviour planned = Misbehaviour.of(seed, call);
        log.add((System.nanoTime() - begun) / 1_000_000 + " ms " + call + " " + planned.kind());
        if (!call.account().startsWith(run)) {
            return Downstream.SUCCEED;
        }
        if (call.consumer().equals(Consumers.SHIPPING) && service.refuses(call.key())) {
            // Not recorded as misbehaviour, so the run fails if this event is quarantined.
            return Kind.THROW.word();
        }
        if (call.consumer().equals(Consumers.SHIPPING) && service.fails()) {
            misbehaved.put(new Subject(call.consumer(), call.key()), Kind.THROW);
            return Kind.THROW.word();
        }
        if (planned.kind() == Kind.NONE) {
            return respondToHealthy(call);
        }
        Kind kind = planned.kind() == Kind.POISON && !repairable ? Kind.BROKEN : planned.kind();
        Subject subject = new Subject(call.consumer(), call.key());
        misbehaved.put(subject, kind);
        boolean fails = false;
        switch (kind) {
            case SLOW -> Thread.sleep(planned.length().toMillis());
            case HANG -> incident(subject, kind, planned).resolution().await();
            case BROKEN -> fails = !incident(subject, kind, planned).isResolved();
            case POISON -> {
                fails = !call.repaired();
                if (fails) {
                    incident(subject, kind, planned);
                }
            }
            default -> {
                return calls.merge(subject, 1, Integer::sum) <= planned.failures() ? kind.word() : Downstream.SUCCEED;
            }
        }
        return fails ? Kind.THROW.word() : Downstream.SUCCEED;
    }

    private String respondToHealthy(Call call) {
        if (endless.hangs(call)) {
            misbehaved.put(new Subject(call.consumer(), call.key()), Kind.HANG);
            return EndlessCalls.HANG;
        }
        if (call.consumer().equals(Consumers.SHIPPING) && !Probes.isProbe(call.account()) && outage) {
            failedInOutage.add(call.key());
            misbehaved.put(new Subject(call.consumer(), call.key()), Kind.THROW);
            return Kind.THROW.word();
        }
        return Downstream.SUCCEED;
    }

    private Incident incident(Subject subject, Kind kind, Misbehaviour planned) {
        long due = System.nanoTime() + planned.length().toNanos();
        return incidents.computeIfAbsent(subject, _ -> new Incident(subject, kind, due, new CountDownLatch(1)));
    }

    List<Incident> unresolved() {
        return incidents.values().stream().filter(each -> !each.isResolved()).toList();
    }

    Optional<Incident> incidentOf(String consumer, String key) {
        return Optional.ofNullable(incidents.get(new Subject(consumer, key)));
    }

    /** The keys of the events on which a consumer has misbehaved in a way that may quarantine them. */
    Set<String> misbehavedKeys() {
        return misbehaved.entrySet().stream()
                .filter(each -> each.getValue() != Kind.RETRY_AFTER)
                .map(each -> each.getKey().key())
                .collect(Collectors.toSet());
    }

    int count(Kind kind) {
        return (int) misbehaved.values().stream().filter(kind::equals).count();
    }

    List<String> log() {
        return List.copyOf(log);
    }
}
