package org.eeoutbox.internal.relay;

import java.util.List;

/**
 * Another name under which the tables may hold a consumer's parked events. No migration can move those, because only the
 * application's classes link the two names.
 *
 * @param channel as {@code @Incoming} names it
 * @param former {@linkplain org.eeoutbox.internal.consumer.ConsumerSignature#formerName the other name}
 * @param present the consumer's name
 * @param method one of its methods, as a parked copy's header names it
 */
public record FormerName(String channel, String former, String present, String method) {

    /** A CDI bean of the relay. */
    public interface Source {

        /**
         * Lists the former names of the consumers that park.
         *
         * @param store the class loader of the store that asks
         * @return none if that store belongs to another WAR
         */
        List<FormerName> formerNames(ClassLoader store);
    }
}
