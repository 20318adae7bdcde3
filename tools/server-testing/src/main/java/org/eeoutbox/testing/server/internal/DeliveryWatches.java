package org.eeoutbox.testing.server.internal;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.relay.CommittedEvents;
import org.eeoutbox.jpa.wiring.HostModule;
import org.eeoutbox.jpa.wiring.stores.JdbcStores;
import org.eeoutbox.relay.channel.ChannelDeployment;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.eeoutbox.relay.consumer.TypedConsumer;
import org.eeoutbox.relay.engine.RedactedException;
import org.jspecify.annotations.Nullable;

/** Passes the application's commits and its consumers' results to the open watches. Without one, it keeps nothing. Thread-safe. */
@ApplicationScoped
public class DeliveryWatches implements CallObserver {

    private final List<EventJournal> journals = new CopyOnWriteArrayList<>();

    @Inject
    @Any
    Instance<Object> beans;

    private @Nullable ChannelConsumers consumers;

    /** For CDI. */
    protected DeliveryWatches() {}

    /** Begins to follow the events that are committed from now on. */
    public DeliveryWatch open() {
        EventJournal journal = new EventJournal();
        journals.add(journal);
        return new DeliveryWatch(journal, this);
    }

    void close(EventJournal journal) {
        journals.remove(journal);
    }

    synchronized ChannelConsumers consumers() {
        if (consumers == null) {
            consumers = new ChannelConsumers(
                    beans.select(ChannelDeployment.class).get().registry(beans));
        }
        return consumers;
    }

    OutboxTables tables() {
        return new OutboxTables(
                beans.select(JdbcStores.class).get(),
                beans.select(HostModule.class).get());
    }

    void committed(@Observes CommittedEvents commit) {
        for (EventJournal journal : journals) {
            journal.committed(commit);
        }
    }

    @Override
    public Ending started(Call call) {
        return failure -> {};
    }

    @Override
    public void processed(TypedConsumer consumer, Envelope event) {
        for (EventJournal journal : journals) {
            journal.processed(Call.idOf(event), ChannelConsumers.keyOf(consumer));
        }
    }

    @Override
    public void failed(TypedConsumer consumer, Envelope event, Throwable cause) {
        ConsumerChannel channel = consumer.channel();
        for (EventJournal journal : journals) {
            journal.failed(
                    Call.idOf(event),
                    new ConsumerFailure(
                            channel.name(), consumer.name(), channel.typeOf(event), RedactedException.original(cause)));
        }
    }
}
