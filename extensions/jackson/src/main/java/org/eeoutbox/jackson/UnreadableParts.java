package org.eeoutbox.jackson;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.impl.SetterlessProperty;
import com.fasterxml.jackson.databind.deser.std.ContainerDeserializerBase;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the parts of a consumer's class that Jackson cannot create, by asking the deserializers that would read them. */
final class UnreadableParts {

    private final ObjectMapper mapper;
    private final Set<Class<?>> visited = new HashSet<>();
    private final List<String> problems = new ArrayList<>();

    private UnreadableParts(ObjectMapper mapper) {
        this.mapper = mapper;
    }

    static List<String> of(Type type, ObjectMapper original) {
        if (original.getDeserializationConfig().getProblemHandlers() != null) {
            // A handler may create what Jackson cannot.
            return List.of();
        }
        // The original would cache the deserializers, and then ignore a module that startup code registers.
        ObjectMapper mapper = original.copy();
        UnreadableParts search = new UnreadableParts(mapper);
        try {
            search.visit(((DefaultDeserializationContext) mapper.getDeserializationContext())
                    .createDummyInstance(mapper.getDeserializationConfig())
                    .findRootValueDeserializer(mapper.constructType(type)));
        } catch (JsonMappingException e) {
            return List.of("Jackson cannot read " + type.getTypeName() + ": " + e.getOriginalMessage()
                    + ". Correct the class; each parameter of a @JsonCreator needs @JsonProperty(\"name\").");
        }
        return search.problems;
    }

    private void visit(@Nullable JsonDeserializer<?> reader) {
        if (reader instanceof ContainerDeserializerBase<?> container) {
            if (container.getContentType().getTypeHandler() == null && !isPolymorphic(container)) {
                visit(container.getContentDeserializer());
            }
        } else if (reader instanceof BeanDeserializerBase bean && visited.add(bean.handledType())) {
            if (!bean.getValueInstantiator().canInstantiate()
                    && !bean.getValueInstantiator().canCreateFromBigDecimal()
                    && !bean.getValueInstantiator().canCreateFromBigInteger()) {
                problems.add("Jackson cannot create " + bean.handledType().getName() + ". "
                        + LossyParts.creatorAdvice(bean.handledType(), mapper));
            }
            bean.properties().forEachRemaining(property -> {
                if (!property.hasValueTypeDeserializer()
                        && !property.isIgnorable()
                        && property.getInjectableValueId() == null
                        && !(property instanceof SetterlessProperty)) {
                    visit(property.getValueDeserializer());
                }
            });
        }
    }

    private boolean isPolymorphic(ContainerDeserializerBase<?> container) {
        return mapper.getDeserializationConfig()
                .introspectClassAnnotations(container.getContentType())
                .getClassInfo()
                .hasAnnotation(JsonTypeInfo.class);
    }
}
