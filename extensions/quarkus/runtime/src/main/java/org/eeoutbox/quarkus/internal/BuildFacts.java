package org.eeoutbox.quarkus.internal;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.relay.consumer.ConsumerMethod;

/**
 * What the build has found out.
 *
 * @param classes the names of the classes that fire, consume or are events
 * @param takenOver the {@linkplain #nameOf names} of the methods that are hidden from Quarkus's messaging; empty if there is no messaging
 * @param dataSource the name of the persistence unit's data source
 */
public record BuildFacts(List<String> classes, Optional<Set<String>> takenOver, String dataSource) {

    /** Identifies a consumer across the build and the run, and in messages. */
    public static String nameOf(ConsumerMethod consumer) {
        return consumer.signature().beanClass().getName() + "."
                + consumer.method().getName() + " of " + consumer.channels();
    }

    /** Loads a class of the application without initializing it. */
    public static Class<?> load(String name) {
        try {
            return Class.forName(name, false, Thread.currentThread().getContextClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("The application's index lists the missing class " + name, e);
        }
    }
}
