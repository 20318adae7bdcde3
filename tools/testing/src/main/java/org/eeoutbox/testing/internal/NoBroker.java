package org.eeoutbox.testing.internal;

import static java.util.Objects.requireNonNull;

import java.net.URL;
import java.time.Duration;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.broker.BoundChannel;
import org.eeoutbox.spi.broker.BrokerBinding;
import org.eeoutbox.spi.broker.ChannelAttributes;
import org.eeoutbox.spi.broker.CloudEventAttributes;

/** Takes the place of every broker binding, so that a test needs no broker address, credentials or client library. */
public final class NoBroker implements BrokerBinding, BoundChannel {
    /** Registers this binding for one deployment, and not for other tests on the same class path. */
    static ClassLoader registeredIn(ClassLoader parent) {
        return new ClassLoader("outbox-test", parent) {
            @Override
            protected Enumeration<URL> findResources(String name) {
                return name.equals("META-INF/services/" + BrokerBinding.class.getName())
                        ? Collections.enumeration(List.of(requireNonNull(NoBroker.class.getResource("bindings"))))
                        : Collections.emptyEnumeration();
            }
        };
    }

    @Override
    public String name() {
        return "the test kit";
    }

    @Override
    public boolean supports(String connector) {
        return true;
    }

    @Override
    public int priority() {
        return Integer.MAX_VALUE;
    }

    @Override
    public BoundChannel bind(ChannelAttributes attributes) {
        return this;
    }

    @Override
    public Object message(OutboxEvent event, CloudEventAttributes cloudEvent) {
        return event;
    }

    @Override
    public Duration deliveryTimeout() {
        return Duration.ZERO;
    }
}
