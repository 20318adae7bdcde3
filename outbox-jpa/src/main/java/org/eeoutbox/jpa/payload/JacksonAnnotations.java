package org.eeoutbox.jpa.payload;

import static org.eeoutbox.jpa.payload.MappingProblems.attribute;
import static org.eeoutbox.jpa.payload.MappingProblems.jacksonName;

import jakarta.json.bind.annotation.JsonbCreator;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTransient;
import java.lang.annotation.Annotation;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.internal.payload.BeanShape;
import org.eeoutbox.internal.reflect.EventClasses;

/**
 * Finds the annotations of Jackson in a class that JSON-B maps, and so ignores. It does not predict what Jackson would do:
 * an annotation is reported unless it is known to be harmless. Works by names, since Jackson is no dependency.
 */
final class JacksonAnnotations {

    /** Whether payloads are written from the class, or read into it. Each ignores what concerns only the other. */
    enum Direction {
        WRITING("Json(Alias|Creator|Deserialize|AnySetter|Merge|SubTypes|TypeIdResolver)|JacksonInject"),
        READING("Json(Serialize|View|Filter|RawValue|AnyGetter|Append)");

        private final String ofTheOther;

        Direction(String ofTheOther) {
            this.ofTheOther = ofTheOther;
        }
    }

    /** These change no name and no value, at least without a setting of the mapper. */
    private static final String HARMLESS = "Json(Include|PropertyOrder|(Property|Class)Description|RootName|TypeName"
            + "|POJOBuilder|ManagedReference|EnumDefaultValue)|Jackson(AnnotationsInside|Annotation|Xml.*)";

    /** These are harmless as long as they set no other attribute. */
    private static final Map<String, String> HARMLESS_ATTRIBUTES = Map.of(
            "JsonIgnoreProperties", "ignoreUnknown|allowGetters|allowSetters",
            "JsonDeserialize", "builder");

    private static final String CONVERTERS = "JsonbType(Adapter|Serializer|Deserializer)";

    /** The annotations of JSON-B with which an application has said the same. */
    private static final Map<String, String> COUNTERPARTS = Map.of(
            "JsonFormat",
            "Jsonb(Date|Number)Format|" + CONVERTERS,
            "JsonSerialize",
            CONVERTERS,
            "JsonDeserialize",
            CONVERTERS,
            "JsonRawValue",
            CONVERTERS,
            "JsonTypeInfo",
            "JsonbTypeInfo|" + CONVERTERS,
            "JsonSubTypes",
            "JsonbTypeInfo|" + CONVERTERS,
            "JsonAutoDetect",
            "JsonbVisibility");

    private final Class<?> type;
    private final Direction direction;
    private final List<Member> members = new ArrayList<>();
    private final List<Annotation> ofClass = new ArrayList<>();
    private final Set<String> written;

    /** The names that JSON-B uses in this direction. */
    private final Set<String> names;

    private final Set<String> found = new LinkedHashSet<>();

    private JacksonAnnotations(Class<?> type, Direction direction) {
        this.type = type;
        this.direction = direction;
        for (Class<?> each : EventClasses.hierarchy(type)) {
            if (!Shape.isLibrary(each)) {
                ofClass.addAll(annotations(each));
                members.addAll(List.of(each.getDeclaredFields()));
                members.addAll(List.of(each.getDeclaredMethods()));
            }
        }
        written = new JsonbClass(type)
                .declared.stream()
                        .filter(each -> each.isVisible() && !each.isTransient())
                        .map(Property::writtenName)
                        .collect(Collectors.toSet());
        names = direction == Direction.WRITING ? written : new JsonbClass(type).read.keySet();
    }

    /** Lists each annotation with its place, such as "@JsonProperty on amount". */
    static List<String> ignoredIn(Class<?> type, Direction direction) {
        JacksonAnnotations search = new JacksonAnnotations(type, direction);
        search.ofClass.stream()
                .filter(each -> !search.isHarmlessOnClass(each))
                .forEach(each -> search.add(each, "the class"));
        search.members.stream().filter(each -> !each.isSynthetic()).forEach(search::checkMember);
        if (direction == Direction.READING) {
            Creators.candidates(type).forEach(search::checkCreator);
        }
        return List.copyOf(search.found);
    }

    /** Whether a class has any, so that Jackson may read what JSON-B cannot create or fill. */
    static boolean areIn(Class<?> type) {
        JacksonAnnotations search = new JacksonAnnotations(type, Direction.READING);
        Stream<AnnotatedElement> places = Stream.concat(
                search.members.stream().map(AnnotatedElement.class::cast),
                Creators.candidates(type)
                        .flatMap(each -> Stream.concat(Stream.of(each), Stream.of(each.getParameters()))));
        return Stream.concat(search.ofClass.stream(), places.flatMap(each -> annotations(each).stream()))
                .anyMatch(each -> !jacksonName(each).isEmpty());
    }

    private boolean isHarmless(Annotation annotation, Collection<Annotation> beside) {
        String name = jacksonName(annotation);
        return name.isEmpty()
                || name.matches(HARMLESS)
                || name.matches(direction.ofTheOther)
                || (HARMLESS_ATTRIBUTES.containsKey(name) && setsOnly(annotation, HARMLESS_ATTRIBUTES.get(name)))
                || (COUNTERPARTS.containsKey(name) && has(beside, COUNTERPARTS.get(name)));
    }

    private boolean isHarmlessOnClass(Annotation annotation) {
        if (jacksonName(annotation).equals("JsonNaming")) {
            return new JsonbClass(type)
                    .declared.stream().allMatch(each -> each.isTransient() || each.has(JsonbProperty.class));
        }
        return isHarmless(annotation, ofClass);
    }

    private void checkMember(Member member) {
        List<Annotation> own = annotations((AnnotatedElement) member);
        if (own.stream().allMatch(each -> jacksonName(each).isEmpty())) {
            return;
        }
        String property = propertyOf(member);
        List<Member> alike = members.stream()
                .filter(each -> BeanShape.spelling(propertyOf(each)).equals(BeanShape.spelling(property)))
                .toList();
        List<Annotation> beside = new ArrayList<>(ofClass);
        alike.forEach(each -> beside.addAll(annotations((AnnotatedElement) each)));
        boolean hidden = beside.stream().anyMatch(JsonbTransient.class::isInstance)
                || alike.stream().anyMatch(each -> each instanceof Field && Modifier.isTransient(each.getModifiers()));
        boolean computed =
                alike.stream().allMatch(each -> each instanceof Method method && method.getParameterCount() == 0);
        for (Annotation annotation : own) {
            String name = jacksonName(annotation);
            boolean harmless = isHarmless(annotation, beside)
                    || switch (name) {
                        // A factory method is checked as a creator.
                        case "JsonCreator" -> true;
                        case "JsonValue" -> type.isEnum() && yieldsNames(member);
                        case "JsonAnySetter" -> false;
                        case "JsonIgnore" -> hidden || !isMapped(property, beside);
                        case "JsonFormat" -> hidden || isDefaultFormat(annotation, member);
                        case "JsonProperty", "JsonGetter", "JsonSetter" ->
                            hidden
                                    || (computed && direction == Direction.READING)
                                    || repeatsName(annotation, member, beside);
                        default -> hidden;
                    };
            if (!harmless) {
                add(annotation, property);
            }
        }
    }

    private boolean isMapped(String property, List<Annotation> beside) {
        return has(beside, "JsonbProperty")
                || names.stream().anyMatch(each -> BeanShape.spelling(each).equals(BeanShape.spelling(property)));
    }

    /** Whether JSON-B uses that name for the member, or one that a {@code JsonbProperty} gives it. */
    private boolean repeatsName(Annotation annotation, Member member, List<Annotation> beside) {
        String value = attribute(annotation, "value").toString();
        String name = value.isEmpty() ? propertyOf(member) : value;
        if (member instanceof Field constant && constant.isEnumConstant()) {
            // Yasson ignores a JsonbProperty on a constant.
            return name.equals(constant.getName());
        }
        boolean readOnly = attribute(annotation, "access").toString().equals("READ_ONLY");
        if (readOnly && direction == Direction.READING) {
            return !isMapped(propertyOf(member), beside);
        }
        if (!setsOnly(
                annotation, "value|required|isRequired|index|defaultValue|namespace" + (readOnly ? "|access" : ""))) {
            return false;
        }
        List<String> counterparts = beside.stream()
                .filter(JsonbProperty.class::isInstance)
                .map(each -> ((JsonbProperty) each).value())
                .filter(each -> !each.isEmpty())
                .toList();
        if (!counterparts.isEmpty()) {
            return counterparts.stream().anyMatch(names::contains);
        }
        // A final field may be a constant. If a payload has another value under its name, the delivery fails.
        boolean constant = member instanceof Field && Modifier.isFinal(member.getModifiers()) && written.contains(name);
        boolean byCreator = direction == Direction.READING
                && Modifier.isFinal(member.getModifiers())
                && Creators.of(type).isPresent();
        return (names.contains(name) || constant)
                && (byCreator || BeanShape.spelling(name).equals(BeanShape.spelling(propertyOf(member))));
    }

    private void checkCreator(Executable creator) {
        if (creator.isAnnotationPresent(JsonbCreator.class)) {
            return;
        }
        boolean canonical = type.isRecord()
                && !(creator instanceof Method)
                && creator.getParameterCount() == type.getRecordComponents().length;
        for (Annotation annotation : annotations(creator)) {
            // An enum's creator is harmless beside a JsonValue, which is checked: JSON-B rejects all but the constants'
            // names.
            if (jacksonName(annotation).equals("JsonCreator")
                    && !(canonical && !attribute(annotation, "mode").toString().equals("DELEGATING"))
                    && Creators.of(type).isEmpty()
                    && !(type.isEnum()
                            && members.stream()
                                    .anyMatch(each -> has(annotations((AnnotatedElement) each), "JsonValue")))) {
                add(annotation, creator instanceof Method ? creator.getName() : "a constructor");
            }
        }
        for (Parameter parameter : canonical ? new Parameter[0] : creator.getParameters()) {
            for (Annotation annotation : annotations(parameter)) {
                if (jacksonName(annotation).equals("JsonProperty")
                        ? !names.contains(attribute(annotation, "value").toString())
                        : !isHarmless(annotation, List.of())) {
                    add(annotation, "a creator's parameter");
                }
            }
        }
    }

    /** Generated enums often have a {@code JsonValue} that only repeats the constants' names. */
    private boolean yieldsNames(Member member) {
        AccessibleObject accessor = (AccessibleObject) member;
        return accessor.trySetAccessible()
                && Stream.of(type.getEnumConstants())
                        .allMatch(each -> ((Enum<?>) each).name().equals(GraphWalk.read(accessor, each)));
    }

    /** JSON-B reads every value from a string too, and has dates in ISO 8601. */
    private boolean isDefaultFormat(Annotation format, Member member) {
        Class<?> value = member instanceof Method method
                ? (method.getParameterCount() == 0 ? method.getReturnType() : method.getParameterTypes()[0])
                : ((Field) member).getType();
        boolean isoDate =
                value == LocalDate.class && attribute(format, "pattern").equals("yyyy-MM-dd");
        return attribute(format, "shape").toString().matches("ANY|STRING")
                && setsOnly(format, isoDate ? "shape|pattern" : "shape")
                && (direction == Direction.READING || LocaleFormats.isDate(value));
    }

    private static String propertyOf(Member member) {
        return member instanceof Method method
                        && method.getName().matches("(get|is|set)\\p{Lu}.*")
                        && !isComponent(method)
                ? Property.beanName(method)
                : member.getName();
    }

    private static boolean isComponent(Method method) {
        Class<?> owner = method.getDeclaringClass();
        return owner.isRecord()
                && Stream.of(owner.getRecordComponents())
                        .anyMatch(each -> each.getAccessor().equals(method));
    }

    private static boolean setsOnly(Annotation annotation, String attributes) {
        return Stream.of(annotation.annotationType().getDeclaredMethods())
                .filter(each -> !each.getName().matches(attributes))
                .allMatch(each -> Objects.deepEquals(attribute(annotation, each.getName()), each.getDefaultValue()));
    }

    private static boolean has(Collection<Annotation> annotations, String name) {
        return annotations.stream()
                .anyMatch(each -> each.annotationType().getSimpleName().matches(name));
    }

    /** Includes what the application's own annotations bundle with {@code JacksonAnnotationsInside}. */
    private static List<Annotation> annotations(AnnotatedElement element) {
        List<Annotation> all = new ArrayList<>();
        for (Annotation annotation : element.getDeclaredAnnotations()) {
            List<Annotation> inside = List.of(annotation.annotationType().getAnnotations());
            all.addAll(has(inside, "JacksonAnnotationsInside") ? inside : List.of(annotation));
        }
        return all;
    }

    private void add(Annotation annotation, String place) {
        found.add("@" + jacksonName(annotation) + " on " + place);
    }
}
