package org.eeoutbox.jackson;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;

/** Finds the properties that Jackson writes but may skip in reading, such as {@code isOpen()} for a field {@code isOpen}. */
final class ReadOnlyProperties {

    private final ObjectMapper mapper;
    private final Set<JavaType> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Class<?>> beans = new HashSet<>();
    private final Map<String, Class<?>> found = new HashMap<>();

    private ReadOnlyProperties(ObjectMapper mapper) {
        this.mapper = mapper;
    }

    /** Their JSON names, each with its class, for a type and its parts. */
    static Map<String, Class<?>> of(JavaType type, ObjectMapper mapper) {
        ReadOnlyProperties search = new ReadOnlyProperties(mapper);
        search.visit(type);
        return search.found;
    }

    private void visit(JavaType type) {
        // A self-referential JavaType equals only itself.
        if (!visited.add(type)) {
            return;
        }
        Class<?> raw = type.getRawClass();
        if (type.getContentType() != null) {
            visit(type.getContentType());
        } else if (!raw.getPackageName().startsWith("java.") && !raw.isEnum()) {
            type.getBindings().getTypeParameters().forEach(this::visit);
            if (beans.add(raw)) {
                visitBean(type);
            }
        }
    }

    private void visitBean(JavaType type) {
        BeanDescription reading = mapper.getDeserializationConfig().introspect(type);
        Set<String> known = new HashSet<>();
        Class<?> builder = reading.findPOJOBuilder();
        BeanDescription mutators = builder == null
                ? reading
                : mapper.getDeserializationConfig().introspectForBuilder(mapper.constructType(builder), reading);
        for (BeanPropertyDefinition property : mutators.findProperties()) {
            if (property.couldDeserialize()) {
                known.add(property.getName());
                known.add(property.getInternalName());
            }
        }
        known.addAll(reading.getIgnoredPropertyNames());
        // Without a field that stays unset, a getter is computed from the other properties.
        boolean hiddenState = false;
        for (AnnotatedField field : reading.getClassInfo().fields()) {
            hiddenState |= !field.isTransient() && !known.contains(field.getName());
        }
        for (BeanPropertyDefinition property :
                mapper.getSerializationConfig().introspect(type).findProperties()) {
            if (hiddenState && !known.contains(property.getName())) {
                found.putIfAbsent(property.getName(), type.getRawClass());
            }
            visit(property.getPrimaryType());
        }
        mapper.getSubtypeResolver()
                .collectAndResolveSubtypesByClass(mapper.getDeserializationConfig(), reading.getClassInfo())
                .forEach(subtype -> visit(mapper.constructType(subtype.getType())));
    }
}
