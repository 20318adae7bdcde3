package org.eeoutbox.relay.delivery;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.RetryPolicy;
import org.eeoutbox.relay.delivery.call.Delivery;
import org.eeoutbox.relay.delivery.call.TurnsResult;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Kind;
import org.eeoutbox.relay.delivery.rules.ConsumerProgress;
import org.eeoutbox.relay.delivery.rules.EventOrigin;
import org.eeoutbox.relay.delivery.rules.Rules;
import org.eeoutbox.relay.delivery.schedule.Batcher;
import org.eeoutbox.relay.delivery.schedule.CallSupervision;
import org.eeoutbox.relay.delivery.schedule.CallThreads;
import org.eeoutbox.relay.delivery.schedule.Scheduler;
import org.eeoutbox.relay.engine.RelayConfig;
import org.eeoutbox.relay.engine.WorkerThreads;

/** Schedulers and deliveries without an application. The only consumer is {@code billing}. */
public final class TestDeliveries {

    private TestDeliveries() {}

    public static Scheduler scheduler(
            ConsumerSettings settings, int concurrency, WorkerThreads threads, LongSupplier clock) {
        return new Scheduler(
                settings,
                new CallThreads(concurrency, settings.spareThreads(), 0, threads),
                clock,
                Batcher.NONE,
                (task, source) -> true);
    }

    /** Two attempts, with the given delay between them. */
    public static Rules twoAttempts(EventOrigin source, OnFailure onFailure, Duration delay) {
        RetryPolicy policy = RetryPolicy.of(new RelayConfig.Retry(2, delay, delay.multipliedBy(2)));
        return new Rules(source, onFailure, policy, Math::random);
    }

    public static CallVerdict failure(Throwable cause) {
        return new Failure(cause instanceof OutboxStoreException ? Kind.OUTAGE : Kind.FAILED, "shop.Billing.on", cause);
    }

    /** Applies the real rules to the verdicts of a stand-in for the consumer. */
    public static Delivery of(Rules rules, Function<CallSupervision, CallVerdict> consumer) {
        return of(rules, consumer, () -> {});
    }

    public static Delivery of(Rules rules, Function<CallSupervision, CallVerdict> consumer, Runnable onSkip) {
        LongSupplier clock = System::nanoTime;
        return new Delivery(
                new ConsumerProgress("", rules, 0, clock),
                List.of(new ConsumerProgress("billing", rules, 0, clock)),
                null,
                clock) {
            @Override
            protected TurnsResult giveTurns(CallSupervision supervision) {
                return TurnsResult.after(progressOf("billing").withoutParking(consumer.apply(supervision)));
            }

            @Override
            public void skip() {
                onSkip.run();
            }
        };
    }
}
