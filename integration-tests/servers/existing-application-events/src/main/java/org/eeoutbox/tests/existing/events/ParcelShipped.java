package org.eeoutbox.tests.existing.events;

import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

/** Another service's event. The shop has no settings for its channel, and could not deserialize it. */
@Outboxed(aggregate = "parcel", type = "parcel.shipped", channel = "parcels")
public final class ParcelShipped {
    @AggregateId
    private final String parcel;

    public ParcelShipped(String parcel) {
        this.parcel = parcel;
    }

    public String getParcel() {
        return parcel;
    }
}
