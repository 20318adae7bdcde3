package org.eeoutbox.console.shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** Consumes four channels, and lists the parcels that have arrived. */
@ApplicationScoped
@Path("parcels")
public class Warehouse {

    public record Parcel(String label) {}

    private final Queue<String> labels = new ConcurrentLinkedQueue<>();

    @Incoming("healthy")
    public void healthy(Parcel parcel) {
        labels.add(parcel.label());
    }

    @Incoming("locked")
    public void locked(Parcel parcel) {
        labels.add(parcel.label());
    }

    @Incoming("missing")
    public void missing(Parcel parcel) {
        labels.add(parcel.label());
    }

    @Incoming("off")
    public void off(Parcel parcel) {
        labels.add(parcel.label());
    }

    @GET
    public String labels() {
        return String.join(",", labels);
    }
}
