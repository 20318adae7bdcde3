package org.eeoutbox.jpa.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.UUID;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.jspecify.annotations.NullMarked;

/** The stored form of the inbox's keys and markers, which the inbox writes and the inspection reads. */
@NullMarked
public final class InboxKeyNames {

    /** The {@code source} of a marker row, which records that an event id is deduplicated per source. */
    public static final String BY_SOURCE = "keyed by source";

    /** The {@code source} of a marker row, which records that an inbox key is deduplicated per tenant. */
    public static final String BY_TENANT = "keyed by tenant";

    /** The {@code source} of a marker row, which records that an inbox key is deduplicated per channel. */
    public static final String BY_CHANNEL = "keyed by channel";

    /** The sequence value which shows that a marker row in outbox_inbox_sequence is set. */
    public static final long MARKED = 1;

    private InboxKeyNames() {}

    /** Returns the inbox key of an event whose id is unique only within its source. */
    public static String scoped(ReceivedEvent event) {
        return event.id()
                + '@'
                + UUID.nameUUIDFromBytes(event.idScope().orElseThrow().getBytes(UTF_8));
    }

    /**
     * Returns the per-channel form of an inbox key, or of a sequence's source. The text is hashed, since it may already
     * fill its column.
     */
    public static String ofChannel(String text, String channel) {
        return "channel:" + UUID.nameUUIDFromBytes((channel + '\n' + text).getBytes(UTF_8));
    }

    /** Returns the per-tenant form of an inbox key. The key is hashed, since it may already fill its column. */
    public static String ofTenant(String key, String tenant) {
        return QualifiedId.of(tenant, "@" + UUID.nameUUIDFromBytes(key.getBytes(UTF_8)))
                .stored();
    }
}
