package org.eeoutbox.tests.consumer;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.math.BigDecimal;
import java.util.UUID;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;
import org.eeoutbox.spi.Upcaster;
import org.jspecify.annotations.NullMarked;

/** A consumer whose source is the same for local delivery and for Kafka. */
@NullMarked
@Dependent
public class Parcels {

    @Outboxed(aggregate = "parcel", type = "parcel.sent", channel = "parcels", version = 2)
    public record Sent(@AggregateId UUID id, BigDecimal weight) {}

    @Outboxed(aggregate = "parcel", type = "parcel.signed", channel = "parcels")
    public record Signed(@AggregateId UUID id, @Sensitive String name) {}

    @Outboxed(aggregate = "parcel", type = "parcel.scanned", channel = "parcels")
    public record Scanned(@AggregateId UUID id) {}

    private final Calls calls;

    @Inject
    Parcels(Calls calls) {
        this.calls = calls;
    }

    @Incoming("parcels")
    @Idempotent("tracking")
    public void on(Sent event) {
        calls.add(event.id(), "sent " + event.weight());
    }

    @Incoming("parcels")
    @Idempotent("tracking")
    public void on(Signed event, EventMetadata metadata) {
        calls.add(
                metadata.aggregateId().orElseThrow(),
                "signed " + event.name() + metadata.header("tenant").orElse(""));
    }

    @ApplicationScoped
    public static class FromKilos implements Upcaster {

        @Override
        public String type() {
            return "parcel.sent";
        }

        @Override
        public int fromVersion() {
            return 1;
        }

        @Override
        public JsonObject upcast(JsonObject old) {
            return Json.createObjectBuilder(old)
                    .add("weight", old.getInt("kilos"))
                    .build();
        }
    }
}
