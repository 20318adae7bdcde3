package org.eeoutbox.jackson;

import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.eeoutbox.internal.payload.UnmatchedProperties;

/** Finds an object in a payload that lacks a property of its class, and has one that Jackson has ignored. */
final class RenameSearch {

    private final DeserializationConfig config;
    private final DeserializationContext context;

    RenameSearch(ObjectMapper mapper) {
        config = mapper.getDeserializationConfig();
        context = ((DefaultDeserializationContext) mapper.getDeserializationContext()).createDummyInstance(config);
    }

    /** Leaves out polymorphic types, custom deserializers, and classes that accept any name. */
    Optional<UnmatchedProperties> find(JsonNode json, JavaType type) throws JsonMappingException {
        if (type.isReferenceType()) {
            return find(json, type.getContentType());
        }
        if (type.isContainerType()) {
            for (JsonNode element : json) {
                Optional<UnmatchedProperties> found = find(element, type.getContentType());
                if (found.isPresent()) {
                    return found;
                }
            }
        } else if (json.isObject()
                && context.findRootValueDeserializer(type) instanceof BeanDeserializerBase bean
                && config.introspect(type).findAnySetterAccessor() == null) {
            return findInBean(json, type, bean);
        }
        return Optional.empty();
    }

    private Optional<UnmatchedProperties> findInBean(JsonNode json, JavaType type, BeanDeserializerBase bean)
            throws JsonMappingException {
        Set<String> missing = new TreeSet<>();
        Map<String, SettableBeanProperty> aliases = new HashMap<>();
        bean.properties().forEachRemaining(property -> {
            missing.add(property.getName());
            property.findAliases(config).forEach(alias -> aliases.put(alias.getSimpleName(), property));
        });
        List<String> names = new ArrayList<>();
        json.fieldNames().forEachRemaining(names::add);
        Set<String> unknown = new TreeSet<>();
        for (String name : names) {
            SettableBeanProperty property = aliases.getOrDefault(name, bean.findProperty(name));
            if (property == null) {
                unknown.add(name);
                continue;
            }
            missing.remove(property.getName());
            Optional<UnmatchedProperties> found = find(json.get(name), property.getType());
            if (found.isPresent()) {
                return found;
            }
        }
        // The class's own computed getters.
        if (!missing.isEmpty()) {
            config.introspect(type).findProperties().forEach(property -> unknown.remove(property.getName()));
        }
        return UnmatchedProperties.of(type.getRawClass(), missing, unknown);
    }
}
