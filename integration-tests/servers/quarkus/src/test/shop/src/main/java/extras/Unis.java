package extras;

import io.quarkus.narayana.jta.QuarkusTransaction;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.reactive.messaging.Acknowledgment;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;

/** Consumers that return a Uni. An event's id selects how their first call fails, and its effect has the call's number. */
public final class Unis {
    private Unis() {}

    @Outboxed(aggregate = "job", type = "lazy", channel = "unis")
    public record Job(@AggregateId String id) {}

    public abstract static class Worker extends Parcels.Recorder {
        private final Map<String, Integer> calls = new ConcurrentHashMap<>();

        @RestClient
        Threads.Partner partner;

        Uni<Integer> call(String id) {
            return partner.ask().emitOn(Infrastructure.getDefaultWorkerPool()).map(answer -> calls.merge(id, 1, Integer::sum));
        }

        Uni<Void> work(String name, Message<Job> message) {
            String id = message.getPayload().id();
            return call(id).invoke(call -> record(name, id, call)).chain(call -> {
                if (call == 1 && id.contains("nacks")) {
                    message.nack(new IllegalStateException("Not yet"));
                }
                if (call == 1 && id.contains("marks")) {
                    QuarkusTransaction.setRollbackOnly();
                }
                return end(id, call);
            });
        }

        static Uni<Void> end(String id, int call) {
            if (call == 1 && id.contains("fails")) {
                return Uni.createFrom().failure(new IOException("Not yet"));
            }
            return Uni.createFrom().voidItem();
        }
    }

    public static class WithInbox extends Worker {
        @Incoming("unis")
        @Idempotent("inbox")
        Uni<Void> on(Message<Job> message) {
            return work("inbox", message);
        }
    }

    public static class WithTransaction extends Worker {
        @Incoming("unis")
        @Acknowledgment(Acknowledgment.Strategy.POST_PROCESSING)
        @Transactional
        Uni<Void> on(Message<Job> message) {
            return work("transaction", message);
        }
    }

    public static class WithBoth extends Worker {
        @Incoming("unis")
        @Idempotent("both")
        @Transactional
        Uni<Void> on(Message<Job> message) {
            return work("both", message);
        }
    }

    @Outboxed(aggregate = "job", type = "endless", channel = "endless")
    public record Endless(@AggregateId String id) {}

    /** Hangs until one of its calls has been cancelled. */
    public static class Hanging extends Parcels.Recorder {
        private volatile boolean cancelled;

        @Incoming("endless")
        @Transactional
        Uni<Void> on(Endless job) {
            record(cancelled ? "after-cancel" : "hanging", job.id(), 1);
            return cancelled
                    ? Uni.createFrom().voidItem()
                    : Uni.createFrom().<Void>nothing().onCancellation().invoke(() -> cancelled = true);
        }
    }

    public static class Mandatory extends Worker {
        @Incoming("unis")
        @Acknowledgment(Acknowledgment.Strategy.POST_PROCESSING)
        @Transactional(Transactional.TxType.MANDATORY)
        Uni<Void> on(Message<Job> message) {
            return work("mandatory", message);
        }
    }

    public static class Plain extends Worker {
        @Incoming("unis")
        Uni<Integer> on(Job job) {
            return call(job.id())
                    .call(call -> end(job.id(), call))
                    .invoke(call -> QuarkusTransaction.requiringNew().run(() -> record("plain", job.id(), call)));
        }
    }
}
