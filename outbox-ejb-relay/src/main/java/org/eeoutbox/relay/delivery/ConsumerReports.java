package org.eeoutbox.relay.delivery;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.internal.connector.IncomingStatus.Partition;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.relay.CallReport;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.internal.report.ConsumerReport;
import org.eeoutbox.internal.report.ConsumerReport.Calls;
import org.eeoutbox.internal.report.ConsumerReport.Intake;
import org.eeoutbox.internal.report.ConsumerReport.LongCall;
import org.eeoutbox.internal.report.ConsumerReport.PartitionShare;
import org.eeoutbox.internal.report.FailureSummary;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.internal.report.Reception;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.eeoutbox.relay.delivery.broker.BrokerLag;
import org.eeoutbox.relay.delivery.broker.ChannelStalls;
import org.eeoutbox.relay.delivery.broker.ChannelSubscriber;
import org.eeoutbox.relay.delivery.call.ChannelDeliveries;
import org.eeoutbox.relay.delivery.call.Recipient;
import org.eeoutbox.relay.delivery.schedule.Scheduler;
import org.eeoutbox.relay.engine.RedactedException;
import org.jspecify.annotations.Nullable;

/** Collects what a node reports about its consumers, from memory alone. Thread-safe. */
public final class ConsumerReports implements CallObserver {

    private final Map<String, ChannelDeliveries> channels;
    private final Map<String, Scheduler> schedulers;
    private final List<ChannelSubscriber> subscribers;
    private final Map<String, BrokerLag> lags = new HashMap<>();
    private final Map<String, ChannelLoad> loads;

    /** Each consumer's last failure, by its own channel. */
    private final Map<String, FailureSummary> failures = new ConcurrentHashMap<>();

    /** Each channel's last failure. A message that is retried holds back all of the channel's consumers. */
    private final Map<String, FailureSummary> failuresOfChannels = new ConcurrentHashMap<>();

    ConsumerReports(
            Map<String, ChannelDeliveries> channels,
            Map<String, Scheduler> schedulers,
            List<ChannelSubscriber> subscribers,
            Map<String, ChannelLoad> loads,
            LongSupplier nanoClock) {
        this.channels = new TreeMap<>(channels);
        this.schedulers = schedulers;
        this.subscribers = subscribers;
        this.loads = loads;
        channels.keySet().forEach(name -> lags.put(name, new BrokerLag(nanoClock, InstantSource.system())));
    }

    @Override
    public Ending started(Call call) {
        ChannelLoad load = requireNonNull(loads.get(call.channel()));
        load.started(call);
        return failure -> {
            load.ended(call);
            if (failure != null) {
                FailureSummary summary = FailureSummary.of(RedactedException.original(failure));
                failures.put(Parking.channel(call.channel(), call.consumer()), summary);
                failuresOfChannels.put(call.channel(), summary);
            }
        };
    }

    @Override
    public void consumed(ConsumerChannel channel, Envelope event) {
        requireNonNull(lags.get(channel.name())).consumed(event.metadata());
    }

    /** Reports on each consumer, given what the connectors know about the incoming channels. */
    public List<ConsumerReport> read(List<IncomingStatus> incoming) {
        List<ConsumerReport> reports = new ArrayList<>();
        channels.forEach((channel, events) -> {
            Scheduler scheduler = requireNonNull(schedulers.get(channel));
            Intake intake = events.channel().isLocal() ? Intake.LOCAL : intake(events.channel(), scheduler, incoming);
            ChannelLoad load = requireNonNull(loads.get(channel));
            load.sample(events.recipients());
            for (Recipient consumer : events.recipients()) {
                FailureSummary failure = null;
                if (consumer.isolation().isCircuitOpen()) {
                    failure = failures.get(Parking.channel(channel, consumer.name()));
                } else if (!intake.retrying().isZero()) {
                    failure = failuresOfChannels.get(channel);
                }
                reports.add(new ConsumerReport(
                        channel, consumer.name(), intake, calls(consumer, scheduler, load), failure));
            }
        });
        return reports;
    }

    private Intake intake(ConsumerChannel channel, Scheduler scheduler, List<IncomingStatus> incoming) {
        String name = channel.incomingName().orElse(channel.name());
        IncomingStatus status = incoming.stream()
                .filter(each -> each.channel().equals(name))
                .findFirst()
                .orElseGet(() -> IncomingStatus.withoutEvidence(name, IncomingStatus.State.UNKNOWN, ""));
        Optional<ChannelStalls> stalls = subscribers.stream()
                .filter(each -> each.channel().equals(channel.name()))
                .map(ChannelSubscriber::stalls)
                .findFirst();
        BrokerLag lag = requireNonNull(lags.get(channel.name()));
        Reception reception = reception(status, lag);
        if (reception != Reception.DISABLED
                && stalls.filter(ChannelStalls::hasEnded).isPresent()) {
            reception = Reception.NOT_RECEIVING;
        }
        return new Intake(
                reception,
                sum(status.lags()),
                lag.measure(status.lags(), scheduler.busiestConsumer().isPresent()),
                stalls.flatMap(each -> each.retryAge(channel.name()))
                        .orElse(Duration.ZERO)
                        .truncatedTo(ChronoUnit.SECONDS),
                status.groupPartitions() == 0
                        ? null
                        : new PartitionShare(status.lags().size(), status.groupPartitions()));
    }

    private static Reception reception(IncomingStatus status, BrokerLag lag) {
        return switch (status.state()) {
            case RECEIVING -> Reception.RECEIVING;
            case STARTING -> Reception.WAITING;
            case NOT_RECEIVING, STOPPED -> status.awaitsTopic() ? Reception.WAITING : Reception.NOT_RECEIVING;
            case DISABLED -> Reception.DISABLED;
            case UNKNOWN -> lag.hasConsumedWithin(Liveness.NODE_VALIDITY) ? Reception.RECEIVING : Reception.UNKNOWN;
        };
    }

    private static @Nullable Long sum(Map<Partition, Double> records) {
        double sum = records.values().stream().reduce(Double::sum).orElse(Double.NaN);
        return Double.isNaN(sum) ? null : (long) sum;
    }

    private static Calls calls(Recipient consumer, Scheduler scheduler, ChannelLoad load) {
        Duration slowAfter = scheduler.settings().slowAfter();
        LongCall longest = scheduler.callsLongerThan(CallReport.LONG_CALL).stream()
                .filter(call -> call.consumer().equals(consumer.name()))
                .max(Comparator.comparing(SlowCall::elapsed))
                .map(call -> new LongCall(
                        call.method(),
                        call.elapsed().truncatedTo(ChronoUnit.SECONDS),
                        CallReport.isLongButExpected(call.elapsed(), slowAfter)))
                .orElse(null);
        return new Calls(
                longest,
                consumer.isPaused() ? 0 : consumer.isolation().stoppingCalls(),
                scheduler.busiestConsumer().filter(consumer.name()::equals).isPresent(),
                consumer.isolation().isDiverted(),
                load.of(consumer.name()));
    }
}
