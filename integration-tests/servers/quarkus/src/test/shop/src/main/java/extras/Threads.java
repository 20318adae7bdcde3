package extras;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.OptimisticLockException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;

/** Code whose transaction Mutiny carries to another thread. An event's id selects the failure, and its effect has the call's number. */
@ApplicationScoped
public class Threads extends Parcels.Recorder {
    @Outboxed(aggregate = "job", type = "staged", channel = "staged")
    public record Staged(@AggregateId String id) {}

    @Outboxed(aggregate = "job", type = "unawaited", channel = "unawaited")
    public record Unawaited(@AggregateId String id) {}

    @Outboxed(aggregate = "job", type = "no-inbox", channel = "no-inbox")
    public record NoInbox(@AggregateId String id) {}

    @RegisterRestClient(configKey = "partner")
    public interface Partner {
        @GET
        @Path("/remote/mails")
        Uni<String> ask();
    }

    private final Map<String, Integer> calls = new ConcurrentHashMap<>();

    @RestClient
    Partner partner;

    @Inject
    TransactionSynchronizationRegistry registry;

    @Inject
    Event<Parcels.Sent> parcels;

    @Incoming("staged")
    @Idempotent("staged")
    public CompletionStage<Void> staged(Message<Staged> message) {
        String id = message.getPayload().id();
        int call = calls.merge(id, 1, Integer::sum);
        Thread caller = Thread.currentThread();
        return partner.ask()
                .emitOn(Infrastructure.getDefaultWorkerPool())
                .invoke(() -> {
                    awaitReturn(caller);
                    record("staged", id, call);
                    if (id.contains("fires")) {
                        parcels.fire(new Parcels.Sent(id, call));
                    }
                    if (call == 1 && id.contains("nacks")) {
                        message.nack(new IllegalStateException("Not yet"));
                    }
                    failOnce(id, call);
                })
                .replaceWithVoid()
                .subscribeAsCompletionStage();
    }

    @Incoming("unawaited")
    @Idempotent("unawaited")
    public void unawaited(Unawaited event) {
        workBesideAUni("unawaited", event.id());
    }

    @Incoming("no-inbox")
    @Transactional
    public void withoutInbox(NoInbox event) {
        workBesideAUni("no-inbox", event.id());
    }

    @Transactional
    public void produce(String id) {
        parcels.fire(new Parcels.Sent(id, 1));
        workBesideAUni("producer", id);
    }

    /** The Uni's thread stays in the transaction until that has ended. */
    private void workBesideAUni(String name, String id) {
        int call = calls.merge(id, 1, Integer::sum);
        record(name, id, call);
        CompletableFuture<Void> started = new CompletableFuture<>();
        CompletableFuture<Void> ended = new CompletableFuture<>();
        registry.registerInterposedSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {
                if (call == 1 && id.contains("conflicts")) {
                    throw new OptimisticLockException();
                }
            }

            @Override
            public void afterCompletion(int status) {
                ended.complete(null);
            }
        });
        Uni.createFrom()
                .item(() -> {
                    started.complete(null);
                    return ended.join();
                })
                .runSubscriptionOn(Infrastructure.getDefaultWorkerPool())
                .subscribe()
                .with(done -> {}, failure -> {});
        started.join();
        failOnce(id, call);
    }

    private void failOnce(String id, int call) {
        if (call == 1 && id.contains("throws")) {
            throw new IllegalStateException("Not yet");
        }
        if (call == 1 && id.contains("marks")) {
            registry.setRollbackOnly();
        }
    }

    /** Keeps the stage unfinished until the consumer has returned it. */
    private static void awaitReturn(Thread caller) {
        while (caller.getState() == Thread.State.RUNNABLE
                || Stream.of(caller.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(Threads.class.getName()))) {
            Thread.yield();
        }
    }
}
