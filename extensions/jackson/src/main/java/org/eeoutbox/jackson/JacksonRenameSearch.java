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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.eeoutbox.internal.payload.UnmatchedProperties;

/** Finds the properties that a payload's objects lack, and those that Jackson has ignored. */
final class JacksonRenameSearch {

    private final DeserializationConfig config;
    private final DeserializationContext context;
    private final Set<UnmatchedProperties> found = new LinkedHashSet<>();

    JacksonRenameSearch(ObjectMapper mapper) {
        config = mapper.getDeserializationConfig();
        context = ((DefaultDeserializationContext) mapper.getDeserializationContext()).createDummyInstance(config);
    }

    List<UnmatchedProperties> run(JsonNode json, JavaType type) throws JsonMappingException {
        find(json, type);
        return List.copyOf(found);
    }

    /** Leaves out polymorphic types, custom deserializers, and classes that accept any name. */
    private void find(JsonNode json, JavaType type) throws JsonMappingException {
        if (type.isReferenceType()) {
            find(json, type.getContentType());
        } else if (type.isContainerType()) {
            for (JsonNode element : json) {
                find(element, type.getContentType());
            }
        } else if (json.isObject()
                && context.findRootValueDeserializer(type) instanceof BeanDeserializerBase bean
                && config.introspect(type).findAnySetterAccessor() == null) {
            findInBean(json, type, bean);
        }
    }

    private void findInBean(JsonNode json, JavaType type, BeanDeserializerBase bean) throws JsonMappingException {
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
            find(json.get(name), property.getType());
        }
        // The class's own computed getters.
        if (!unknown.isEmpty()) {
            config.introspect(type).findProperties().forEach(property -> unknown.remove(property.getName()));
        }
        found.add(new UnmatchedProperties(type.getRawClass(), List.copyOf(missing), List.copyOf(unknown)));
    }
}
