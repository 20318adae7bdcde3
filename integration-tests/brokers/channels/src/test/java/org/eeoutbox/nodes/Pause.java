package org.eeoutbox.nodes;

import jakarta.enterprise.inject.Produces;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.internal.consumer.Parking;

/** Stands in for the table in which an operator pauses the nodes' consumer. */
class Pause {

    static volatile boolean isSet;

    @Produces
    Parking store() {
        return (Parking) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Parking.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "paused" -> Optional.of(isSet ? Set.of("steps@Consumer") : Set.of());
                    case "hashCode" -> System.identityHashCode(self);
                    default -> null;
                });
    }
}
