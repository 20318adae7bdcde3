package org.eeoutbox.kafka;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.FencedInstanceIdException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnreleasedInstanceIdException;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.internal.connector.StatusReporter;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.payload.HeapLimit;
import org.eeoutbox.internal.support.BrokerReceiver.Failure;
import org.eeoutbox.internal.support.BrokerReceiver.Recovery;
import org.eeoutbox.internal.support.MemoryFailures;
import org.jspecify.annotations.Nullable;

/**
 * Decides from the evidence whether a channel receives, and reports that to its status and the log. It does while its topics
 * exist, its group's coordinator answers, and the leader of each of its partitions does. Confined to the polling thread, except
 * for {@link #blocked} and {@link #offsetsTopicMissing}.
 *
 * <p>A spare node and a pattern without matches count as receiving. The check needs no further ACL.
 */
final class ReceiverState {

    private record Blockage(long offset, String reason) {}

    /** The log limits the problems of each kind. */
    private record Problem(String kind, String text, long since, String rootCause) {
        Problem(String kind, String text, long since) {
            this(kind, text, since, "");
        }
    }

    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** The consumer may be about to create the topic. */
    private static final long MISSING_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final int NAMED_PARTITIONS = 5;
    private static final String CHECK =
            "check the brokers, their 'advertised.listeners', 'bootstrap.servers' and 'security.protocol'.";

    private final ReceiverSettings settings;
    private final OwnedPartitions partitions;
    private final StatusReporter status;
    private final LongSupplier clock;
    private final LogLimiter limiter;
    private final EmptyTopics emptyTopics;
    private final HugeRecordSearch hugeRecords;
    private final Map<TopicPartition, Blockage> blockages = new ConcurrentHashMap<>();
    private @Nullable Survey survey;
    private long answeredAt;
    private long missingSince;
    private boolean reachedBroker;
    private Set<String> advertised = Set.of();
    private long advertisedAt;
    private volatile boolean offsetsTopicMissing;

    ReceiverState(ReceiverSettings settings, OwnedPartitions partitions, StatusReporter status, LongSupplier clock) {
        this.settings = settings;
        this.partitions = partitions;
        this.status = status;
        this.clock = clock;
        this.limiter = new LogLimiter(clock);
        this.emptyTopics = new EmptyTopics(settings);
        this.hugeRecords = new HugeRecordSearch(partitions, clock);
    }

    HugeRecordSearch hugeRecords() {
        return hugeRecords;
    }

    /** A new consumer has no evidence. */
    void opened() {
        survey = null;
        reachedBroker = false;
        advertised = Set.of();
        offsetsTopicMissing = false;
        answeredAt = clock.getAsLong();
    }

    void surveyed(Survey next) {
        if (survey == null || survey.missing().isEmpty()) {
            missingSince = next.startedAt();
        }
        if (next.failure() == null) {
            answeredAt = next.startedAt();
            reachedBroker = true;
        }
        survey = next;
        emptyTopics.surveyed(next, partitions.ids());
    }

    /** Whether a survey of this consumer has succeeded, which proves its login and an advertised address. */
    boolean hasReachedBroker() {
        return reachedBroker;
    }

    /** Notes the leaders' addresses. An empty set changes nothing, since the client forgets them whenever it bootstraps again. */
    void advertised(Set<String> addresses) {
        if (!addresses.isEmpty() && !addresses.equals(advertised)) {
            advertised = addresses;
            advertisedAt = clock.getAsLong();
        }
    }

    void offsetsTopicMissing(boolean missing) {
        offsetsTopicMissing = missing;
    }

    /** Lasts until the record is finished, or the partition has moved. */
    void blocked(TopicPartition id, long offset, String reason) {
        blockages.put(id, new Blockage(offset, reason));
    }

    void assigned() {
        List<String> names =
                partitions.ids().stream().map(TopicPartition::toString).sorted().toList();
        settings.group()
                .ifPresentOrElse(
                        group -> KafkaLog.ASSIGNED.log(settings.channel(), group, names),
                        () -> KafkaLog.WITHOUT_GROUP.log(settings.channel(), names));
    }

    void partitionsChanged() {
        Map<IncomingStatus.Partition, DoubleSupplier> lags = new HashMap<>();
        partitions
                .ids()
                .forEach(id -> lags.put(new IncomingStatus.Partition(id.topic(), id.partition()), () -> lag(id)));
        status.partitions(lags);
    }

    private double lag(TopicPartition id) {
        Partition partition = partitions.get(id);
        return partition == null ? Double.NaN : partition.lag();
    }

    /** Leaves the status as it is while there is neither a problem nor all the evidence. */
    void report(boolean joined, Commits commits) {
        long now = clock.getAsLong();
        List<Partition> owned = partitions.all();
        Optional<Problem> missing = missingTopics();
        // A missing topic comes last, since it leaves the node ready. But a member without partitions may then never
        // join.
        Optional<Problem> problem = missing.filter(topic -> owned.isEmpty())
                .or(() -> joined || reachedBroker ? Optional.empty() : silentBrokers(now))
                .or(() -> silentCoordinator(joined, commits))
                .or(() -> owned.isEmpty() ? silentBrokers(now) : silentPartitions(owned, now))
                .or(() -> hugeRecords.problem().map(text -> new Problem("memory", text, now)))
                .or(() -> blockage(now))
                .or(() -> missing);
        if (problem.isPresent()) {
            Duration elapsed = Duration.ofNanos(now - problem.get().since());
            if (problem.equals(missing)) {
                status.awaitsTopic(problem.get().text(), elapsed);
            } else {
                status.notReceiving(problem.get().text(), elapsed);
            }
            log(problem.get().kind(), problem.get().text() + problem.get().rootCause(), null);
        } else if (joined && hasEvidence(owned) && status.receiving(describe(owned.size()))) {
            KafkaLog.RECOVERED.limited(limiter, "", null, settings.channel());
        }
    }

    private boolean hasEvidence(List<Partition> owned) {
        if (survey == null || !survey.missing().isEmpty()) {
            return false;
        }
        return owned.isEmpty() ? survey.failure() == null : owned.stream().allMatch(Partition::wasContacted);
    }

    private String describe(int count) {
        String text = "consumes " + count + (count == 1 ? " partition" : " partitions");
        boolean unmatched = count == 0 && survey != null && survey.topics().isEmpty();
        return unmatched
                ? text + ", since no topic matches '" + settings.topics().get(0) + "'"
                : text + (count == 0 ? "" : emptyTopics.remark());
    }

    private Optional<Problem> missingTopics() {
        if (survey == null || survey.missing().isEmpty() || survey.startedAt() - missingSince < MISSING_NANOS) {
            return Optional.empty();
        }
        String names = "'" + String.join("', '", new TreeSet<>(survey.missing())) + "'";
        String text = survey.missing().size() == 1
                ? "The topic " + names + " does not exist. Create it, or correct its name."
                : "The topics " + names + " do not exist. Create them, or correct their names.";
        return Optional.of(new Problem("topic", text, missingSince));
    }

    /** A member that commits nothing, such as a spare one, gives its coordinator no chance to answer. */
    private Optional<Problem> silentCoordinator(boolean joined, Commits commits) {
        if (settings.group().isEmpty() || !commits.isOverdue()) {
            return Optional.empty();
        }
        if (joined
                && (!settings.commitsOffsets()
                        || OwnedPartitions.offsets(partitions.all()).isEmpty())) {
            return Optional.empty();
        }
        boolean brokersAnswer = survey != null && survey.failure() == null;
        if (brokersAnswer && !joined && offsetsTopicMissing) {
            String text =
                    "The group '" + settings.group().get() + "' has no coordinator, because Kafka has not created '"
                            + Surveys.OFFSETS_TOPIC + "'. By default that needs three brokers; on a single one, set"
                            + " 'offsets.topic.replication.factor=1'.";
            return Optional.of(new Problem("coordinator", text, commits.provenAt()));
        }
        String check = brokersAnswer
                ? "check that the partitions of '" + Surveys.OFFSETS_TOPIC + "' have leaders that this node can reach."
                : CHECK;
        Throwable cause = commits.failure();
        String text = "The coordinator of the group '" + settings.group().get() + "' does not respond, or the group is"
                + " still rebalancing, as it does for up to 'session.timeout.ms' after a member has crashed. If this"
                + " lasts, " + check + (cause == null ? "" : " The last commit failed with " + cause);
        return Optional.of(new Problem("unreachable", text, commits.provenAt()));
    }

    private Optional<Problem> silentBrokers(long now) {
        Throwable failure = survey == null ? null : survey.failure();
        return failure == null || now - answeredAt < SILENCE_NANOS
                ? Optional.empty()
                : Optional.of(unanswered(failure, answeredAt));
    }

    private Problem unanswered(Throwable failure, long since) {
        if (!(failure instanceof RetriableException)) {
            return new Problem(kindOf(failure), explain(failure), since, rootCause(failure));
        }
        // An earlier survey may have failed only because the broker was still starting.
        if (!reachedBroker && !advertised.isEmpty() && survey != null && survey.beganAfter(advertisedAt)) {
            return new Problem(
                    "advertised",
                    "Only the bootstrap server has answered." + ConnectionAdvice.forAdvertised(advertised),
                    since);
        }
        return new Problem("unreachable", "No broker answers. If this lasts, " + CHECK + unprovenLogin(), since);
    }

    private String unprovenLogin() {
        return reachedBroker ? "" : settings.loginAdvice();
    }

    private Optional<Problem> silentPartitions(List<Partition> owned, long now) {
        List<Partition> silent = owned.stream()
                .filter(each -> now - each.contactAt() >= SILENCE_NANOS)
                .sorted(Comparator.comparing(each -> each.id().toString()))
                .toList();
        if (silent.isEmpty()) {
            return Optional.empty();
        }
        long since = now
                - silent.stream()
                        .mapToLong(each -> now - each.contactAt())
                        .max()
                        .orElseThrow();
        Throwable failure = survey == null ? null : survey.failure();
        if (failure != null) {
            return Optional.of(unanswered(failure, since));
        }
        String text = silent.stream()
                .limit(NAMED_PARTITIONS)
                .map(each -> whySilent(each.id()))
                .collect(Collectors.joining(" "));
        int more = silent.size() - NAMED_PARTITIONS;
        return Optional.of(new Problem(
                "partition", more > 0 ? text + " Further partitions without an answer: " + more + "." : text, since));
    }

    private String whySilent(TopicPartition id) {
        String leader = survey == null ? null : survey.leader(id);
        return leader == null
                ? "The partition " + id + " has no leader."
                : "The leader of the partition " + id + ", " + leader + ", does not answer.";
    }

    private Optional<Problem> blockage(long now) {
        blockages.entrySet().removeIf(each -> {
            Partition partition = partitions.get(each.getKey());
            return partition == null
                    || partition.committable().orElse(0) > each.getValue().offset();
        });
        return blockages.entrySet().stream()
                .findFirst()
                .map(each -> new Problem(
                        "",
                        "The partition " + each.getKey() + " is blocked at offset "
                                + each.getValue().offset() + ", because the record "
                                + each.getValue().reason() + ". The log has the cause.",
                        now));
    }

    /** The consumer has been closed. */
    Failure failed(Throwable failure) {
        Optional<Throwable> unloadable =
                Causes.of(failure).filter(LinkageError.class::isInstance).findFirst();
        if (unloadable.isPresent()) {
            // The JVM does not try again to link or initialize a class.
            String text = "A class cannot be loaded (" + unloadable.get()
                    + "). Restart the application; if that does not help, add the missing library.";
            KafkaLog.DEAD.log(unloadable.get(), settings.channel(), text);
            return new Failure(text, Recovery.RESTART);
        }
        if (Causes.of(failure).anyMatch(FencedInstanceIdException.class::isInstance)) {
            // A new consumer would fence the other node in turn, and so would a restart by the liveness check.
            String text = "Another consumer has joined the group with the same " + instanceId()
                    + ", and has taken over its partitions. Give each node its own, and restart this one.";
            KafkaLog.DEAD.log(settings.channel(), text);
            return new Failure(text, Recovery.STOP);
        }
        if (MemoryFailures.isOne(failure)) {
            String text = "Cannot receive from " + settings.topics() + ". "
                    + HeapLimit.exceeded(failure).getMessage();
            log("memory", text, failure);
            return new Failure(text, Recovery.RETRY);
        }
        String kind = kindOf(failure);
        String text = explain(failure);
        log(
                kind,
                text + rootCause(failure),
                kind.equals(cause(failure).getClass().getName()) ? failure : null);
        return new Failure(text, Recovery.RETRY);
    }

    private String instanceId() {
        return "'group.instance.id' ('" + settings.text("group.instance.id").orElse("") + "')";
    }

    private static Throwable cause(Throwable failure) {
        return failure.getClass() == KafkaException.class
                ? Objects.requireNonNullElse(failure.getCause(), failure)
                : failure;
    }

    /** The exception's class, unless {@link #explain} knows it. */
    private static String kindOf(Throwable failure) {
        Throwable cause = cause(failure);
        if (quotesLogin(failure) || cause instanceof AuthenticationException) {
            return "login";
        } else if (cause instanceof AuthorizationException) {
            return "rights";
        }
        return cause instanceof UnreleasedInstanceIdException
                ? "instance"
                : cause.getClass().getName();
    }

    private String explain(Throwable failure) {
        Throwable cause = cause(failure);
        return switch (kindOf(failure)) {
            case "login" ->
                quotesLogin(failure)
                        ? "'sasl.jaas.config' is malformed. Check its quotes and its final semicolon." + unprovenLogin()
                        : "The login failed. Check the channel's 'sasl.*' and 'ssl.*' attributes." + unprovenLogin()
                                + " " + cause;
            case "rights" -> "Its user needs the right to read the topics and the group. " + cause;
            case "instance" ->
                "Another member of the group has the same " + instanceId() + ". Give each node its own. After a crash,"
                        + " that member is this node's former process, and leaves when its session has expired.";
            default -> cause + unprovenLogin();
        };
    }

    /** What the log adds to {@link #explain}. Health endpoints do not show it. */
    private static String rootCause(Throwable failure) {
        return quotesLogin(failure) ? "" : KafkaLog.rootCause(cause(failure));
    }

    /** The client's message can then quote a part of the password. */
    private static boolean quotesLogin(Throwable failure) {
        return Causes.of(failure)
                .anyMatch(each -> String.valueOf(each.getMessage()).contains("JAAS config"));
    }

    /** A problem that lasts is logged once a minute. A blockage has no kind, since its cause has been logged. */
    private void log(String kind, String text, @Nullable Throwable cause) {
        if (!kind.isEmpty()) {
            KafkaLog.FAILING.limited(limiter, kind, cause, settings.channel(), text);
        }
    }
}
