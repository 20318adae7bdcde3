package org.eeoutbox.operations;

import java.util.Objects;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.internal.payload.Utf8;
import org.eeoutbox.internal.reflect.AggregateIds;
import org.eeoutbox.internal.tenant.TenantNames;

/** The one rule for texts that operators give. */
final class Texts {

    private Texts() {}

    /** A text that every database can hold and compare. */
    static String storable(String what, String value, int limit) {
        if (Objects.requireNonNull(value, what).length() > limit) {
            throw new OutboxOperationException("The " + what + " of an operation has " + value.length()
                    + " characters; the limit is " + limit + ".");
        }
        if (value.indexOf('\0') >= 0 || !Utf8.canEncode(value)) {
            throw new OutboxOperationException("The " + what + " of an operation contains U+0000 or an unpaired"
                    + " surrogate, which databases cannot store. Remove it.");
        }
        return value;
    }

    static String aggregateId(Object id) {
        try {
            return AggregateIds.text(id);
        } catch (OutboxMessageException e) {
            throw new OutboxOperationException(String.valueOf(e.getMessage()), e);
        }
    }

    static String tenant(String name) {
        TenantNames.whyInvalid(Objects.requireNonNull(name, "tenant")).ifPresent(reason -> {
            throw new OutboxOperationException("The tenant of an operation has an invalid name: " + reason + ".");
        });
        return name;
    }
}
