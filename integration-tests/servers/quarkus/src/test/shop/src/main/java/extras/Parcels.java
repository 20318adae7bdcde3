package extras;

import io.smallrye.common.annotation.Blocking;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import java.time.Instant;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.AvailableAt;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;

/** Consumers that write to the table "effect". */
public final class Parcels {
    private Parcels() {}

    @Outboxed(aggregate = "parcel", type = "sent", channel = "parcels")
    public record Sent(@AggregateId String id, int number) {}

    @Outboxed(aggregate = "parcel", type = "reminder", channel = "reminders", ordered = false)
    public record Reminder(@AggregateId String id, @AvailableAt Instant due) {}

    public abstract static class Recorder {
        @Inject
        EntityManager em;

        void record(String consumer, String id, int number) {
            em.createNativeQuery("INSERT INTO effect (consumer, aggregate, number) VALUES (?, ?, ?)")
                    .setParameter(1, consumer)
                    .setParameter(2, id)
                    .setParameter(3, number)
                    .executeUpdate();
        }
    }

    /** As Quarkus's users write it: without a scope, and blocking. */
    public static class Customs extends Recorder {
        @Incoming("parcels")
        @Idempotent("customs")
        @Blocking
        void on(Sent parcel) {
            record("customs", parcel.id(), parcel.number());
            if (parcel.id().equals("poison")) {
                throw new IllegalArgumentException("Not allowed");
            }
        }
    }

    public abstract static class Carrier extends Recorder {
        @Incoming("parcels")
        @Idempotent("carrier")
        public abstract void on(Sent parcel);
    }

    /** Inherits its channel and its name. */
    @ApplicationScoped
    public static class Truck extends Carrier {
        @Override
        public void on(Sent parcel) {
            record("carrier", parcel.id(), parcel.number());
        }

        @Incoming("reminders")
        @Idempotent("reminder")
        public void remind(Reminder reminder) {
            record("reminder", reminder.id(), Instant.now().isBefore(reminder.due()) ? 0 : 1);
        }
    }
}
