package org.eeoutbox.jpa.payload;

import static java.util.Objects.requireNonNullElse;
import static org.eeoutbox.jpa.payload.JacksonAnnotations.annotations;
import static org.eeoutbox.jpa.payload.JacksonAnnotations.expand;
import static org.eeoutbox.jpa.payload.JacksonAnnotations.explicitName;
import static org.eeoutbox.jpa.payload.JacksonAnnotations.find;
import static org.eeoutbox.jpa.payload.JacksonAnnotations.isEnabled;
import static org.eeoutbox.jpa.payload.JacksonAnnotations.members;
import static org.eeoutbox.jpa.payload.MappingProblems.attribute;
import static org.eeoutbox.jpa.payload.MappingProblems.jacksonName;

import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import jakarta.json.bind.annotation.JsonbTypeSerializer;
import java.lang.annotation.Annotation;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the Jackson annotations that would give a payload other names or another structure than JSON-B does.
 */
final class WriteDifferences {

    private static final String ADAPT_CLASS = "give the class a @JsonbTypeAdapter";

    private final Class<?> type;
    private final List<Annotation> ofClass;
    private final Set<String> writtenNames = new HashSet<>();
    private final ClassDifferences found;

    private WriteDifferences(Class<?> type) {
        this.type = type;
        this.ofClass = JacksonAnnotations.ofClass(type);
        this.found = new ClassDifferences(type);
    }

    /** The properties are those that are not transient. */
    static ClassDifferences ofBean(Class<?> type, List<Property> properties) {
        WriteDifferences search = new WriteDifferences(type);
        for (Property property : properties) {
            if (property.isVisible()) {
                search.writtenNames.add(JsonbNames.written(property));
                search.checkValue(property);
            }
            if (property.field != null && Modifier.isPublic(property.field.getModifiers())) {
                search.writtenNames.add(Mutators.jsonName(property.field, property.name));
            }
        }
        properties.forEach(search::checkName);
        search.checkMethods();
        search.checkClass();
        return search.found;
    }

    static ClassDifferences ofEnum(Class<?> type) {
        ClassDifferences found = new ClassDifferences(type);
        Annotation format = find(annotations(type), "JsonFormat");
        boolean differs = find(annotations(type), "EnumNaming|JsonSerialize") != null
                || (format != null && JacksonFormats.hasOtherShape(format, type));
        for (AccessibleObject member : members(type)) {
            if (member instanceof Field constant && constant.isEnumConstant()) {
                String name = explicitName(annotations(constant), null);
                differs |= name != null && !name.equals(constant.getName());
            } else {
                differs |= isEnabled(member, "JsonValue") && !IgnoredAnnotations.yieldsNames(member, type);
            }
        }
        if (differs) {
            found.add(
                    "ignores Jackson's annotations and writes the constants' names",
                    "give the enum a @JsonbTypeAdapter");
        }
        return found;
    }

    private void checkName(Property property) {
        if (property.has(JsonbProperty.class) || MappingProblems.isIgnoredByJackson(property)) {
            return;
        }
        String name = explicitName(property.annotations, property.field);
        Annotation naming = find(ofClass, "JsonNaming");
        if (name != null && !writtenNames.contains(name)) {
            addMissing(name, property.name);
        } else if (naming != null
                && property.isVisible()
                && explicitName(property.annotations, null) == null
                && JacksonAnnotations.renames(naming, JsonbNames.written(property))) {
            found.add("ignores @JsonNaming for " + property.name, "name each such property with @JsonbProperty");
        }
    }

    /** Jackson also writes the result of an annotated method that is no getter. */
    private void checkMethods() {
        Collection<Property> all = Property.of(type);
        for (AccessibleObject member : members(type)) {
            if (member instanceof Method method
                    && method.getParameterCount() == 0
                    && !method.isAnnotationPresent(JsonbTransient.class)
                    && all.stream().noneMatch(each -> isAccessor(method, each))) {
                String name = requireNonNullElse(explicitName(annotations(method), null), method.getName());
                if (find(annotations(method), "Json(Property|Getter)") != null && !writtenNames.contains(name)) {
                    addMissing(name, method.getName() + "()");
                }
            }
        }
    }

    private static boolean isAccessor(Method method, Property property) {
        return method.getName().equals(property.name)
                || (property.getter != null && method.getName().equals(property.getter.getName()));
    }

    private void addMissing(String name, String member) {
        found.add(
                "does not write " + member + " as \"" + name + "\"",
                "give " + member + " a public getter and mark its accessors @JsonbProperty(\"" + name + "\")");
    }

    private void checkValue(Property property) {
        if (property.has(JsonbTypeAdapter.class) || property.has(JsonbTypeSerializer.class)) {
            return;
        }
        for (Annotation annotation : expand(property.annotations)) {
            String ignored = "ignores the @" + jacksonName(annotation) + " of " + property.name;
            if (changesStructure(annotation)) {
                found.add(ignored, ADAPT_CLASS);
            } else if (jacksonName(annotation).equals("JsonFormat") && changesFormat(annotation, property)) {
                found.add(
                        ignored,
                        "give " + property.name + " a @JsonbDateFormat or @JsonbNumberFormat with "
                                + LocaleFormats.ENGLISH + ", or a @JsonbTypeAdapter");
            }
        }
    }

    private static boolean changesStructure(Annotation annotation) {
        return switch (jacksonName(annotation)) {
            case "JsonUnwrapped", "JsonAnyGetter" ->
                attribute(annotation, "enabled").equals(true);
            case "JsonRawValue" -> attribute(annotation, "value").equals(true);
            case "JsonIdentityReference" -> attribute(annotation, "alwaysAsId").equals(true);
            case "JsonTypeInfo" -> addsTypeId(annotation);
            default -> false;
        };
    }

    private boolean changesFormat(Annotation format, Property property) {
        if (property.annotations.stream().anyMatch(CanonicalRecords::converts) || CanonicalRecords.isConverted(type)) {
            return false;
        }
        Class<?> value = DeclaredTypes.elementClass(property.type());
        boolean number = Number.class.isAssignableFrom(value) || (value.isPrimitive() && value != char.class);
        return (number && attribute(format, "shape").toString().equals("STRING"))
                || JacksonFormats.hasOtherShape(format, property.type())
                || JacksonFormats.onlyResemblesIso(format, property.type());
    }

    private void checkClass() {
        Annotation typeInfo = find(ofClass, "JsonTypeInfo");
        if (typeInfo != null
                && addsTypeId(typeInfo)
                && !writtenNames.contains(attribute(typeInfo, "property").toString())
                && ofClass.stream().noneMatch(JsonbTypeInfo.class::isInstance)) {
            found.add("ignores @JsonTypeInfo and writes no type", "list the subclasses in @JsonbTypeInfo");
        }
        Annotation format = find(ofClass, "JsonFormat");
        if (format != null && JacksonFormats.hasOtherShape(format, type)) {
            found.add("ignores the @JsonFormat of the class", ADAPT_CLASS);
        }
    }

    private static boolean addsTypeId(Annotation typeInfo) {
        return !attribute(typeInfo, "use").toString().matches("NONE|DEDUCTION")
                && !attribute(typeInfo, "include").toString().equals("EXISTING_PROPERTY");
    }
}
