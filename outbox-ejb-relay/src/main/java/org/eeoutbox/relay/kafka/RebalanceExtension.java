package org.eeoutbox.relay.kafka;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessInjectionPoint;
import jakarta.inject.Singleton;
import java.lang.annotation.Annotation;
import java.lang.reflect.ParameterizedType;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.eeoutbox.internal.connector.Rebalances;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.jspecify.annotations.NullMarked;

/**
 * Gives SmallRye's Kafka connector a rebalance listener. WildFly hides the listener's interface from applications, so it is
 * taken from the connector's injection point, and the bean is put into the connector's bean archive.
 */
@NullMarked
public class RebalanceExtension implements Extension {

    /** Each WAR of an EAR may have an outbox of its own, while they share the server's connector. */
    static final String IDENTIFIER = "outbox-" + UUID.randomUUID();

    private static final String CONNECTOR = "io.smallrye.reactive.messaging.kafka.KafkaConnector";
    private static final String LISTENER = "io.smallrye.reactive.messaging.kafka.KafkaConsumerRebalanceListener";

    /** The connector's class, by the listener's interface. */
    private final Map<Class<?>, Class<?>> connectors = new ConcurrentHashMap<>();

    /** For the container. */
    public RebalanceExtension() {}

    void find(@Observes ProcessInjectionPoint<?, ? extends Instance<?>> event) {
        Class<?> owner = event.getInjectionPoint().getMember().getDeclaringClass();
        if (owner.getName().equals(CONNECTOR)
                && !ApplicationLoader.isOfAnother(RebalanceExtension.class, owner.getClassLoader())
                && event.getInjectionPoint().getType() instanceof ParameterizedType instance
                && instance.getActualTypeArguments()[0] instanceof Class<?> type
                && type.getName().equals(LISTENER)) {
            connectors.put(type, owner);
        }
    }

    void addBeans(@Observes AfterBeanDiscovery event) {
        if (connectors.isEmpty()) {
            return;
        }
        SmallRyeRebalances rebalances = new SmallRyeRebalances();
        event.addBean()
                .id(IDENTIFIER)
                .beanClass(RebalanceExtension.class)
                .types(Rebalances.class)
                .createWith(context -> rebalances);
        connectors.forEach((listener, connector) -> event.addBean()
                .id(IDENTIFIER + '-' + System.identityHashCode(listener))
                .beanClass(connector)
                .types(listener)
                .qualifiers(identifier(connector, IDENTIFIER), Any.Literal.INSTANCE)
                .scope(Singleton.class)
                .produceWith(beans -> rebalances.listener(listener, group -> namedAfter(group, listener, beans))));
    }

    /** The listener that SmallRye would have used, had the channel not named ours. */
    private static Optional<Object> namedAfter(String group, Class<?> listener, Instance<Object> beans) {
        return Stream.of(identifier(listener, group), NamedLiteral.of(group))
                .<Object>flatMap(qualifier -> beans.select(listener, qualifier).stream())
                .findFirst();
    }

    private static Annotation identifier(Class<?> ofSmallRye, String value) {
        try {
            return (Annotation)
                    Class.forName("io.smallrye.common.annotation.Identifier$Literal", true, ofSmallRye.getClassLoader())
                            .getMethod("of", String.class)
                            .invoke(null, value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("SmallRye's Kafka connector lacks its @Identifier qualifier.", e);
        }
    }
}
