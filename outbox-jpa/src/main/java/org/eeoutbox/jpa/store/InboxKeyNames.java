package org.eeoutbox.jpa.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.UUID;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.jspecify.annotations.NullMarked;

/** The stored form of the inbox's keys and markers, which the inbox writes and the inspection reads. */
@NullMarked
public final class InboxKeyNames {

    /** The source of the marker which says that the keys per source decide. */
    public static final String BY_SOURCE = "keyed by source";

    /** The source of the marker which says that the keys per tenant decide. */
    public static final String BY_TENANT = "keyed by tenant";

    /** The source of the marker which says that the keys per channel decide. */
    public static final String BY_CHANNEL = "keyed by channel";

    /** The sequence of a marker that is set. */
    public static final long MARKED = 1;

    private InboxKeyNames() {}

    /** The key of an event that has an id scope. */
    public static String scoped(ReceivedEvent event) {
        return event.id()
                + '@'
                + UUID.nameUUIDFromBytes(event.idScope().orElseThrow().getBytes(UTF_8));
    }

    /** What stands for a key, or for the source of a sequence, on one channel. Hashed, since either may have the greatest length. */
    public static String ofChannel(String text, String channel) {
        return "channel:" + UUID.nameUUIDFromBytes((channel + '\n' + text).getBytes(UTF_8));
    }

    /** Hashed, since the key may have the greatest length already. */
    public static String ofTenant(String key, String tenant) {
        return QualifiedId.of(tenant, "@" + UUID.nameUUIDFromBytes(key.getBytes(UTF_8)))
                .stored();
    }
}
