package org.eeoutbox.relay.consumer;

import jakarta.enterprise.inject.spi.configurator.AnnotatedTypeConfigurator;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.eeoutbox.internal.consumer.TransactionWatched;

/**
 * Hides the consumers that the outbox calls itself from Reactive Messaging, in a container with portable extensions.
 * Thread-safe.
 */
public final class IncomingSwitches {

    private final List<Map.Entry<ConsumerMethod, IncomingSwitch>> switches = new ArrayList<>();

    /**
     * Replaces a method's {@code @Incoming} with an {@link IncomingSwitch} while its class is discovered. Changes all
     * declarations, since containers differ in which one they intercept.
     */
    public synchronized void add(ConsumerMethod consumer, AnnotatedTypeConfigurator<?> type) {
        type.filterMethods(each -> consumer.signature().declarations().contains(each.getJavaMember()))
                .forEach(method -> {
                    ConsumerDiscovery.incoming(method.getAnnotated())
                            .map(IncomingSwitch::new)
                            .ifPresent(incoming -> {
                                method.remove(ConsumerSignature::isIncoming).add(incoming.annotation());
                                switches.add(Map.entry(consumer, incoming));
                            });
                    if (consumer.isInterceptable()) {
                        method.add(new TransactionWatched.Literal());
                    }
                });
    }

    /** Hides methods from Reactive Messaging. */
    public synchronized void takeOver(Collection<ConsumerMethod> planned) {
        switches.stream()
                .filter(each -> planned.contains(each.getKey()))
                .forEach(each -> each.getValue().takeOver());
    }
}
