package org.eeoutbox.jpa.payload;

import static org.eeoutbox.jpa.payload.JacksonAnnotations.annotations;
import static org.eeoutbox.jpa.payload.JacksonAnnotations.expand;
import static org.eeoutbox.jpa.payload.JacksonAnnotations.find;
import static org.eeoutbox.jpa.payload.JacksonAnnotations.isEnabled;
import static org.eeoutbox.jpa.payload.JacksonAnnotations.members;
import static org.eeoutbox.jpa.payload.MappingProblems.attribute;
import static org.eeoutbox.jpa.payload.MappingProblems.jacksonName;
import static org.eeoutbox.jpa.payload.MappingProblems.names;

import jakarta.json.bind.annotation.JsonbDateFormat;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import java.lang.annotation.Annotation;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.internal.reflect.EventClasses;

/**
 * Lists the annotations with which Jackson would read a class differently from JSON-B. It leaves out those that affect only
 * writing or need a mapper's setting, and those beside their JSON-B counterpart. Works by names, since Jackson is no dependency.
 */
final class IgnoredAnnotations {

    private final Class<?> owner;
    private final Collection<ReadProperty> properties;
    private final List<ReadProperty> settable;
    private final Set<String> acceptedNames = new HashSet<>();
    private final Set<String> found = new LinkedHashSet<>();

    private IgnoredAnnotations(Class<?> owner, Collection<ReadProperty> all) {
        this.owner = owner;
        this.properties = all.stream().filter(each -> !each.isTransient()).toList();
        this.settable = properties.stream().filter(each -> each.type != null).toList();
        settable.forEach(each -> acceptedNames.add(each.jsonName()));
    }

    /** Each annotation with its place, such as "@JsonProperty on amount". */
    static List<String> ofBean(Class<?> type, Collection<ReadProperty> properties) {
        IgnoredAnnotations search = new IgnoredAnnotations(type, properties);
        search.checkClass();
        search.properties.forEach(search::checkProperty);
        if (!Mutators.hasCreator(type)) {
            Creators.candidates(type).forEach(search::checkCreator);
        }
        for (AccessibleObject member : members(type)) {
            if (isEnabled(member, "JsonValue")) {
                search.found.add("@JsonValue");
            }
        }
        return List.copyOf(search.found);
    }

    static List<String> ofEnum(Class<?> type) {
        IgnoredAnnotations search = new IgnoredAnnotations(type, List.of());
        search.checkClass();
        for (AccessibleObject member : members(type)) {
            if (member instanceof Field constant && constant.isEnumConstant()) {
                search.checkConstant(constant);
            } else if (isEnabled(member, "JsonValue") && !yieldsNames(member, type)) {
                search.found.add("@JsonValue");
            }
        }
        return List.copyOf(search.found);
    }

    /** Whether Jackson is likely to read a class that JSON-B cannot create or fill. */
    static boolean tellJacksonHowToRead(Class<?> type) {
        List<AnnotatedElement> places = new ArrayList<>(EventClasses.hierarchy(type));
        Creators.candidates(type).forEach(each -> {
            places.add(each);
            places.addAll(List.of(each.getParameters()));
        });
        places.addAll(members(type));
        return places.stream()
                .flatMap(place -> annotations(place).stream())
                .anyMatch(each -> jacksonName(each)
                        .matches("Json(Creator|Property|Deserialize|TypeInfo|AutoDetect|Value|AnySetter)"));
    }

    private void checkClass() {
        // As in Jackson, a subclass's annotation replaces that of its superclass.
        Set<String> seen = new HashSet<>();
        for (Class<?> each : EventClasses.hierarchy(owner)) {
            for (Annotation annotation : annotations(each)) {
                if (seen.add(jacksonName(annotation)) && changesClass(annotation)) {
                    add(annotation, "the class");
                }
            }
        }
    }

    private boolean changesClass(Annotation annotation) {
        return switch (jacksonName(annotation)) {
            case "JsonNaming" -> settable.stream().anyMatch(each -> isRenamedBy(annotation, each));
            case "JsonIgnoreProperties" ->
                attribute(annotation, "allowSetters").equals(false)
                        && names(annotation).stream().anyMatch(acceptedNames::contains);
            case "JsonIncludeProperties" -> !names(annotation).containsAll(acceptedNames);
            case "JsonIgnoreType" -> attribute(annotation, "value").equals(true);
            case "JsonAutoDetect" ->
                attribute(annotation, "fieldVisibility").toString().equals("ANY")
                        && properties.stream().anyMatch(IgnoredAnnotations::isHiddenField);
            case "JsonTypeInfo" -> wraps(annotation) && !hasJsonbTypeInfo();
            case "JsonSubTypes" -> listsSubclass(annotation) && !hasJsonbTypeInfo();
            case "JsonDeserialize" -> namesOwnClass(annotation, owner);
            case "JsonFormat" -> JacksonFormats.differs(annotation, owner);
            case "JsonIdentityInfo", "EnumNaming" -> true;
            default -> false;
        };
    }

    private void checkProperty(ReadProperty property) {
        Type type = property.type;
        for (Annotation annotation : expand(property.annotations)) {
            if (changesName(annotation, property)
                    || (type != null && !property.isConverted() && changesValue(annotation, property, type))) {
                add(annotation, property.name);
            }
        }
    }

    /** Whether Jackson would take the property from elsewhere in the payload, or not at all. */
    private boolean changesName(Annotation annotation, ReadProperty property) {
        boolean isSet = property.type != null;
        if (!isSet && !property.hasMutator && (property.field == null || property.isFinal())) {
            // Computed or constant, unless it collects the unknown properties.
            return jacksonName(annotation).equals("JsonAnySetter");
        }
        return switch (jacksonName(annotation)) {
            case "JsonProperty", "JsonSetter", "JsonGetter" -> {
                if (attribute(annotation, "access").toString().equals("READ_ONLY")) {
                    yield isSet;
                }
                String name = attribute(annotation, "value").toString();
                if (isSet) {
                    yield !name.isEmpty()
                            && !name.equals(property.name)
                            && !property.has(JsonbProperty.class)
                            && !isSetAs(name, property);
                }
                yield !acceptedNames.contains(name.isEmpty() ? property.name : name);
            }
            case "JsonAlias" -> !acceptedNames.containsAll(names(annotation));
            case "JsonIgnore" -> isSet && attribute(annotation, "value").equals(true) && !has(property, "JsonProperty");
            case "JsonUnwrapped", "JsonAnySetter" ->
                attribute(annotation, "enabled").equals(true);
            case "JsonBackReference", "JacksonInject" -> true;
            default -> false;
        };
    }

    /** JSON-B fills a field {@code isPaid} through {@code setPaid}, and so under the name "paid". */
    private boolean isSetAs(String name, ReadProperty property) {
        return property.name.equalsIgnoreCase("is" + name)
                && JsonbNames.read(owner).contains(name)
                && properties.stream().noneMatch(other -> other.field != null && other.name.equals(name));
    }

    private boolean changesValue(Annotation annotation, ReadProperty property, Type type) {
        return switch (jacksonName(annotation)) {
            case "JsonFormat" ->
                !property.has(JsonbDateFormat.class)
                        && !CanonicalRecords.isConverted(owner)
                        && JacksonFormats.differs(annotation, type);
            case "JsonDeserialize" -> namesOwnClass(annotation, type);
            case "JsonIgnoreProperties", "JsonIncludeProperties" ->
                !names(annotation).isEmpty()
                        && attribute(annotation, "allowSetters").equals(false)
                        && PropertyFilters.affectsReading(annotation, type);
            case "JsonSetter" ->
                Stream.of("nulls", "contentNulls")
                        .anyMatch(name -> attribute(annotation, name).toString().matches("SKIP|AS_EMPTY"));
            case "JsonTypeInfo" -> !attribute(annotation, "use").toString().equals("NONE");
            case "JsonMerge" -> !attribute(annotation, "value").toString().equalsIgnoreCase("false");
            case "JsonIdentityInfo" -> true;
            default -> false;
        };
    }

    private void checkCreator(Executable creator) {
        for (Annotation annotation : annotations(creator)) {
            if (jacksonName(annotation).equals("JsonCreator")
                    && (attribute(annotation, "mode").toString().equals("DELEGATING") || takesOtherNames(creator))) {
                found.add("@JsonCreator");
            }
        }
    }

    private boolean takesOtherNames(Executable creator) {
        return Stream.of(creator.getParameters())
                .flatMap(parameter -> annotations(parameter).stream())
                .filter(each -> jacksonName(each).equals("JsonProperty"))
                .map(each -> attribute(each, "value").toString())
                .anyMatch(name -> !name.isEmpty() && !acceptedNames.contains(name));
    }

    /** Yasson ignores a {@code JsonbProperty} on a constant, so that is no counterpart. */
    private void checkConstant(Field constant) {
        for (Annotation annotation : annotations(constant)) {
            boolean renamed = jacksonName(annotation).equals("JsonProperty")
                    && !List.of("", constant.getName())
                            .contains(attribute(annotation, "value").toString());
            if (renamed || jacksonName(annotation).equals("JsonAlias")) {
                add(annotation, constant.getName());
            }
        }
    }

    /** Generated enums often have a {@code JsonValue} that only repeats the constants' names. */
    static boolean yieldsNames(AccessibleObject member, Class<?> type) {
        try {
            member.setAccessible(true);
            for (Object constant : type.getEnumConstants()) {
                Object value = member instanceof Field field ? field.get(constant) : ((Method) member).invoke(constant);
                if (!((Enum<?>) constant).name().equals(value)) {
                    return false;
                }
            }
            return true;
        } catch (ReflectiveOperationException e) {
            return false;
        }
    }

    private static boolean isRenamedBy(Annotation naming, ReadProperty property) {
        boolean named = property.has(JsonbProperty.class)
                || expand(property.annotations).stream()
                        .anyMatch(each -> jacksonName(each).equals("JsonProperty")
                                && !attribute(each, "value").equals(""));
        return !named && JacksonAnnotations.renames(naming, property.name);
    }

    private static boolean isHiddenField(ReadProperty property) {
        return property.field != null && property.type == null && !property.isFinal() && !has(property, "JsonIgnore");
    }

    private static boolean wraps(Annotation typeInfo) {
        return attribute(typeInfo, "include").toString().startsWith("WRAPPER");
    }

    private boolean listsSubclass(Annotation subtypes) {
        return attribute(subtypes, "value") instanceof Annotation[] listed
                && Stream.of(listed)
                        .anyMatch(each -> attribute(each, "value") instanceof Class<?> subtype
                                && subtype != owner
                                && owner.isAssignableFrom(subtype));
    }

    private boolean hasJsonbTypeInfo() {
        return EventClasses.hierarchy(owner).stream().anyMatch(each -> each.isAnnotationPresent(JsonbTypeInfo.class));
    }

    /** Jackson's own deserializers, such as those for java.time, read the standard formats. */
    private static boolean namesOwnClass(Annotation deserialize, Type declared) {
        List<Type> same = declared instanceof ParameterizedType generic
                ? List.of(generic.getActualTypeArguments())
                : List.of(declared);
        return Stream.of("using", "contentUsing", "keyUsing", "converter", "contentConverter", "as", "contentAs")
                .anyMatch(name -> attribute(deserialize, name) instanceof Class<?> named
                        && !same.contains(named)
                        && !named.getName().matches("(java|com\\.fasterxml\\.jackson|tools\\.jackson)\\..*"));
    }

    private void add(Annotation annotation, String place) {
        found.add("@" + jacksonName(annotation) + " on " + place);
    }

    private static boolean has(ReadProperty property, String name) {
        return find(property.annotations, name) != null;
    }
}
