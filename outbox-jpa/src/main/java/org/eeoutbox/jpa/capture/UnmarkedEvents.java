package org.eeoutbox.jpa.capture;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.internal.config.Mistake;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.consumer.CurrentDelivery;
import org.eeoutbox.internal.host.FiredClasses;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.jpa.capture.UsedClasses.PayloadClass;
import org.jspecify.annotations.NullMarked;

/**
 * Finds a class that lacks {@link Outboxed}, although the application fires it and consumes it on a channel of its own events.
 * Thread-safe.
 *
 * <p>A class without an event type is also how a consumer reads all events of a channel. Such a view is no mistake if it is never
 * fired, if its channel comes from another service, or if its consumer passes it on to observers.
 */
@NullMarked
final class UnmarkedEvents {

    private final FiredClasses fired;
    private final ObservedTypes observed;
    private final Config config;

    /** The views of the application's own channels that have not been reported. */
    private final Map<Class<?>, List<PayloadClass>> views = new ConcurrentHashMap<>();

    UnmarkedEvents(UsedClasses used, List<EventType> types, ObservedTypes observed, Config config) {
        this.fired = used.fired;
        this.observed = observed;
        this.config = config;
        for (PayloadClass each : used.payloadClasses) {
            if (isOfApplication(each.type())
                    && !selectsEvents(each.type(), types)
                    && isOwn(each.channel(), types)
                    && !FiredClasses.isNeverFired(each.type(), config)) {
                views.computeIfAbsent(each.type(), any -> new ArrayList<>()).add(each);
            }
        }
    }

    /** Reports the classes for which a bean injects an {@code Event}. */
    void checkAtStart() {
        List<Mistake> mistakes = new ArrayList<>();
        Map.copyOf(views).forEach((type, uses) -> {
            List<String> injectors = fired.injectorsOf(type);
            if (injectors.isEmpty()) {
                return;
            }
            views.remove(type);
            List<String> consumers =
                    uses.stream().map(each -> each.consumer().getName()).toList();
            boolean forwarded = consumers.containsAll(injectors) && observed.isObserved(type);
            if (!forwarded) {
                mistakes.add(mistake(uses.get(0)));
            }
        });
        Mistake.refuse(mistakes);
    }

    /** Refuses a class that is fired in another way, such as through an {@code Event<Object>}. */
    void checkAtFire(Class<?> type, BooleanSupplier ours) {
        List<PayloadClass> uses = views.get(type);
        if (uses == null || !ours.getAsBoolean()) {
            return;
        }
        boolean forwarded = CurrentDelivery.exists() && observed.isObserved(type);
        if (!forwarded) {
            Mistake.refuse(List.of(mistake(uses.get(0))));
        }
        views.remove(type);
    }

    private static boolean isOfApplication(Class<?> type) {
        return !type.isArray()
                && !type.getPackageName()
                        .matches("(java|jakarta|com[.]fasterxml|org[.]eclipse[.]microprofile)[.].*|org[.]eeoutbox");
    }

    private static boolean selectsEvents(Class<?> type, List<EventType> types) {
        return EventClasses.hierarchy(type).stream()
                        .anyMatch(each -> each.isAnnotationPresent(Outboxed.class)
                                || each.isAnnotationPresent(ConsumedEvent.class))
                || types.stream()
                        .map(EventType::eventClass)
                        .anyMatch(each -> type.isAssignableFrom(each) || each.isAssignableFrom(type))
                || (type.isSealed()
                        && Stream.of(type.getPermittedSubclasses()).anyMatch(each -> selectsEvents(each, types)));
    }

    private boolean isOwn(String channel, List<EventType> types) {
        boolean onlyReceived =
                hasConnector(MessagingKeys.incoming(channel)) && !hasConnector(MessagingKeys.channel(channel));
        return !onlyReceived && types.stream().anyMatch(each -> each.channel().equals(channel));
    }

    private boolean hasConnector(String prefix) {
        return new ConfigReader(config).text(prefix + "connector").isPresent();
    }

    private static Mistake mistake(PayloadClass use) {
        return new Mistake(
                use.type().getName() + " is fired and consumed, but is not @Outboxed. So it is never stored, and "
                        + use.consumer().getName() + " gets every other event of the channel '" + use.channel()
                        + "' as that class.",
                "Mark it @Outboxed, with channel = \"" + use.channel() + "\".",
                "because it is a view of other events, mark it @ConsumedEvent or list it in '"
                        + Setting.NEVER_FIRED.key() + "'");
    }
}
