package org.eeoutbox.testing.junit;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Member;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.spi.Channels;
import org.eeoutbox.spi.MappedEvent;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Where the events of a class are published, according to its {@link Outboxed} or to the configuration.
 *
 * @param aggregateId the name of the member that holds the id; for a getter, that of its property
 */
record EventDeclaration(String channel, String aggregate, String aggregateId) {

    /** Empty if the outbox does not publish the class. */
    static Optional<EventDeclaration> of(Class<?> type, Config config) {
        List<MappedEvent> mapped = MappedEvent.all(config);
        return EventClasses.hierarchy(type).stream()
                .flatMap(each -> each.isAnnotationPresent(Outboxed.class)
                        ? Stream.of(marked(each, config))
                        : mapped.stream()
                                .filter(mapping -> mapping.className().equals(each.getName()))
                                .map(mapping -> mapped(mapping, config)))
                .findFirst();
    }

    private static EventDeclaration mapped(MappedEvent mapping, Config config) {
        return new EventDeclaration(
                Channels.of(mapping, config),
                mapping.value("aggregate").orElse(""),
                property(mapping.value("aggregate-id").orElse("")));
    }

    private static EventDeclaration marked(Class<?> type, Config config) {
        Outboxed outboxed = type.getAnnotation(Outboxed.class);
        String id = EventClasses.hierarchy(type).stream()
                .flatMap(owner -> Stream.<AnnotatedElement[]>of(
                        owner.isRecord() ? owner.getRecordComponents() : new RecordComponent[0],
                        owner.getDeclaredFields(),
                        owner.getDeclaredMethods()))
                .flatMap(Stream::of)
                .filter(member -> member.isAnnotationPresent(AggregateId.class))
                .map(member -> member instanceof Member plain ? plain.getName() : ((RecordComponent) member).getName())
                .findFirst()
                .orElse("");
        return new EventDeclaration(Channels.of(outboxed, config), outboxed.aggregate(), property(id));
    }

    /** The id's name in the samples, which an annotation keeps when the member is renamed. */
    String idInPayload(Class<?> type, List<JsonValue> samples) {
        return EventClasses.hierarchy(type).stream()
                .flatMap(owner -> Stream.<Member>concat(
                        Stream.of(owner.getDeclaredFields()), Stream.of(owner.getDeclaredMethods())))
                .filter(member -> property(member.getName()).equals(aggregateId))
                .flatMap(member -> Stream.of(((AnnotatedElement) member).getAnnotations()))
                // By name, since Jackson is optional.
                .filter(each -> each.annotationType().getSimpleName().matches("Jsonb?Property"))
                .flatMap(each -> ReflectionSupport.findMethod(each.annotationType(), "value").stream()
                        .map(value -> String.valueOf(ReflectionSupport.invokeMethod(value, each))))
                .filter(name -> samples.stream()
                        .anyMatch(sample -> sample instanceof JsonObject object && object.containsKey(name)))
                .findFirst()
                .orElse(aggregateId);
    }

    private static String property(String member) {
        return member.matches("get\\p{Lu}.*") ? Character.toLowerCase(member.charAt(3)) + member.substring(4) : member;
    }
}
