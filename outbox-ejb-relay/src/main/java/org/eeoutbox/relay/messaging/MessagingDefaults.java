package org.eeoutbox.relay.messaging;

import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ProcessInjectionPoint;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.inject.Qualifier;
import java.lang.annotation.Annotation;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.host.ApplicationLoader;

/**
 * Makes Reactive Messaging create its channels from a {@link MessagingConfig}. Each CDI extension that has defaults owns
 * an instance, and their views wrap each other. Thread-safe.
 *
 * <p>A configuration source cannot do this: the channels are known only after discovery, when Payara has cached missing
 * values and SmallRye Config the list of keys, and a source cannot remove a key from that list.
 */
public final class MessagingDefaults {

    /** All supported servers run SmallRye's implementation, Open Liberty with a connector of its own. */
    public static final String FACTORY = "io.smallrye.reactive.messaging.providers.impl.ConfiguredChannelFactory";

    private final Map<String, ChannelProperties> channels = new TreeMap<>();
    private final List<Redirect> redirects = new ArrayList<>();
    private Set<String> hiddenConnectors = Set.of();
    private boolean read;

    /** Creates an instance without channels. */
    public MessagingDefaults() {}

    /**
     * Points the channel factory at the view; ignores other injection points.
     *
     * @param event what the extension has observed
     */
    public synchronized void redirect(ProcessInjectionPoint<?, Instance<Config>> event) {
        InjectionPoint point = event.getInjectionPoint();
        Class<?> owner = point.getMember().getDeclaringClass();
        if (owner.getName().equals(FACTORY)
                && !ApplicationLoader.isOfAnother(MessagingDefaults.class, owner.getClassLoader())) {
            View view = new ViewLiteral(UUID.randomUUID().toString());
            redirects.add(new Redirect(owner, Set.copyOf(point.getQualifiers()), view));
            event.configureInjectionPoint().qualifiers(view);
        }
    }

    /**
     * Registers the view as a bean, in the factory's bean archive, which may not see the application's.
     *
     * @param event what the extension has observed
     */
    public synchronized void addBeans(AfterBeanDiscovery event) {
        for (Redirect redirect : redirects) {
            event.addBean()
                    .id("outbox-messaging-config-" + redirect.view().value())
                    .beanClass(redirect.factory())
                    .types(Config.class)
                    .qualifiers(redirect.view())
                    .produceWith(beans -> viewOf(redirect.originalConfig(beans)));
        }
    }

    /**
     * Checks, after bean discovery, whether defaults will reach the connectors.
     *
     * @return false with an unknown implementation of Reactive Messaging, or none
     */
    public synchronized boolean isActive() {
        return !redirects.isEmpty();
    }

    /**
     * Adds or replaces a channel.
     *
     * @param channel its attributes
     * @throws IllegalStateException if Reactive Messaging has started
     */
    public synchronized void put(ChannelProperties channel) {
        if (read) {
            throw new IllegalStateException(
                    "Reactive Messaging has started before the defaults of '" + channel.prefix() + "*' were known.");
        }
        channels.put(channel.prefix(), channel);
    }

    /**
     * Keeps Reactive Messaging from creating the channels of some connectors.
     *
     * @param connectors their names
     */
    public synchronized void hide(Set<String> connectors) {
        hiddenConnectors = Set.copyOf(connectors);
    }

    /**
     * Creates the view, after which no channel can be added.
     *
     * @param base the application's configuration
     * @return the same if there is nothing to add or hide
     */
    public synchronized Config viewOf(Config base) {
        read = true;
        return channels.isEmpty() && hiddenConnectors.isEmpty()
                ? base
                : new MessagingConfig(base, channels.values()).without(hiddenConnectors);
    }

    private record Redirect(Class<?> factory, Set<Annotation> original, View view) {

        /** GlassFish resolves this in the extensions' bean archive, which does not always see its Config bean. */
        Config originalConfig(Instance<Object> beans) {
            return beans.select(Config.class, original.toArray(Annotation[]::new)).stream()
                    .findFirst()
                    .orElseGet(() -> ConfigProvider.getConfig(ApplicationLoader.of(MessagingDefaults.class)));
        }
    }

    /** Keeps a view away from the application's own injection points. */
    @Qualifier
    @Retention(RetentionPolicy.RUNTIME)
    public @interface View {

        /**
         * Identifies the view.
         *
         * @return a unique text
         */
        String value();
    }

    private static final class ViewLiteral extends AnnotationLiteral<View> implements View {
        private static final long serialVersionUID = 1L;

        private final String value;

        ViewLiteral(String value) {
            this.value = value;
        }

        @Override
        public String value() {
            return value;
        }
    }
}
