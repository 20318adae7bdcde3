package org.eeoutbox.relay.channel;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.literal.InjectLiteral;
import jakarta.enterprise.inject.spi.AfterTypeDiscovery;
import jakarta.enterprise.inject.spi.configurator.AnnotatedTypeConfigurator;
import jakarta.enterprise.util.AnnotationLiteral;
import java.lang.annotation.Annotation;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.OnOverflow;
import org.eeoutbox.relay.delivery.StreamHolder;
import org.jspecify.annotations.NullMarked;

/** Adds the beans into which Reactive Messaging injects a channel's emitter or stream. */
@NullMarked
final class Holders {

    private Holders() {}

    static void add(DeploymentPlan plan, AfterTypeDiscovery discovery) {
        for (ChannelSettings channel : plan.sentBy(ChannelPlan.Transport.EMITTER)) {
            String name = channel.name();
            add(
                    discovery.addAnnotatedType(EmitterHolder.class, "outbox-emitter-" + name),
                    name,
                    new ChannelLiteral(name),
                    new UnboundedLiteral());
        }
        plan.subscriptions().forEach((channel, incoming) -> {
            if (!incoming.direct()) {
                add(
                        discovery.addAnnotatedType(StreamHolder.class, "outbox-stream-" + channel),
                        channel,
                        new ChannelLiteral(incoming.name()));
            }
        });
    }

    private static void add(AnnotatedTypeConfigurator<?> holder, String channel, Annotation... annotations) {
        holder.removeAll().add(ApplicationScoped.Literal.INSTANCE).add(new OutboxChannel.Literal(channel));
        holder.filterFields(field -> !field.isStatic()).forEach(field -> {
            field.removeAll().add(InjectLiteral.INSTANCE);
            List.of(annotations).forEach(field::add);
        });
    }

    private static final class ChannelLiteral extends AnnotationLiteral<Channel> implements Channel {
        private static final long serialVersionUID = 1L;

        private final String value;

        ChannelLiteral(String value) {
            this.value = value;
        }

        @Override
        public String value() {
            return value;
        }
    }

    /** The relay bounds what is in flight by itself; a connector's buffer that overflows would only fail its sends. */
    private static final class UnboundedLiteral extends AnnotationLiteral<OnOverflow> implements OnOverflow {
        private static final long serialVersionUID = 1L;

        @Override
        public Strategy value() {
            return Strategy.UNBOUNDED_BUFFER;
        }

        @Override
        public long bufferSize() {
            return 0;
        }
    }
}
