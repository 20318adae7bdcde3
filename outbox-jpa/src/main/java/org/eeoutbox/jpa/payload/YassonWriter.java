package org.eeoutbox.jpa.payload;

import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.JsonbException;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import jakarta.json.bind.serializer.JsonbSerializer;
import jakarta.json.bind.serializer.SerializationContext;
import jakarta.json.stream.JsonGenerationException;
import jakarta.json.stream.JsonGenerator;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.internal.reflect.EventClasses;

/** Writes events with Yasson, through a {@link StaleKeyFilter} if their class needs one. Thread-safe. */
final class YassonWriter {

    private final Jsonb jsonb;
    private final Map<Class<?>, Boolean> filtered = new ConcurrentHashMap<>();

    YassonWriter(JsonbBuilder builder, JsonbConfig config) {
        jsonb = builder.withConfig(config.withSerializers(new FilteringSerializer()))
                .build();
    }

    String write(Object event) {
        Class<?> type = event.getClass();
        if (filtered.computeIfAbsent(type, YassonWriter::declaresEmptySubtype)) {
            return JsonbText.of(jsonb, new FilteredEvent(event));
        }
        try {
            return JsonbText.of(jsonb, event);
        } catch (JsonbException e) {
            if (Causes.of(e).noneMatch(JsonGenerationException.class::isInstance)) {
                throw e;
            }
            // The subtype may be behind an Object or a type variable.
            String json = JsonbText.of(jsonb, new FilteredEvent(event));
            filtered.put(type, true);
            return json;
        }
    }

    /** Spares these classes the failed attempt, which Yasson logs as an error. */
    private static boolean declaresEmptySubtype(Class<?> eventClass) {
        try {
            return Parts.classesOf(eventClass).keySet().stream().anyMatch(YassonWriter::isEmptySubtype);
        } catch (RuntimeException e) {
            // A class that cannot be inspected may still be written.
            return false;
        }
    }

    private static boolean isEmptySubtype(Class<?> type) {
        return !Modifier.isAbstract(type.getModifiers())
                && EventClasses.hierarchy(type).stream()
                        .anyMatch(owner -> owner.isAnnotationPresent(JsonbTypeInfo.class))
                && new JsonbClass(type).declared.stream().allMatch(each -> each.isTransient() || !each.isVisible());
    }

    /** Only a serializer gets at the generator. No record, because Yasson would call the event's {@code hashCode} for it. */
    private static final class FilteredEvent {
        private final Object event;

        FilteredEvent(Object event) {
            this.event = event;
        }
    }

    private static final class FilteringSerializer implements JsonbSerializer<FilteredEvent> {

        @Override
        public void serialize(FilteredEvent holder, JsonGenerator generator, SerializationContext context) {
            context.serialize(holder.event, StaleKeyFilter.around(generator));
        }
    }
}
