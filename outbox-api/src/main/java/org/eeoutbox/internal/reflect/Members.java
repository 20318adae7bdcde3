package org.eeoutbox.internal.reflect;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.Sensitive;

/** Finds the annotated fields and methods of event classes and value objects. */
public final class Members {

    private Members() {}

    /** A record's component, its field and its accessor count as one; so do a method and what it overrides. */
    public static List<Member> marked(Class<?> owner, Class<? extends Annotation> mark) {
        Map<String, Member> marked = new LinkedHashMap<>();
        if (owner.isRecord()) {
            for (RecordComponent component : owner.getRecordComponents()) {
                if (parts(component).anyMatch(part -> part.isAnnotationPresent(mark))) {
                    marked.put(component.getName() + "()", component.getAccessor());
                }
            }
        }
        for (Class<?> type : EventClasses.hierarchy(owner)) {
            for (Method method : type.getDeclaredMethods()) {
                if (method.isAnnotationPresent(mark) && !method.isBridge()) {
                    marked.putIfAbsent(method.getName() + "()", method);
                }
            }
            if (!type.isRecord()) {
                for (Field field : type.getDeclaredFields()) {
                    if (field.isAnnotationPresent(mark)) {
                        marked.put(type.getName() + "." + field.getName(), field);
                    }
                }
            }
        }
        return new ArrayList<>(marked.values());
    }

    /** Finds the member that a setting names: a method without parameters, else a getter, else a field. */
    public static Optional<Member> named(Class<?> owner, String name) {
        Set<Class<?>> types = EventClasses.hierarchy(owner);
        Stream<Member> methods = Stream.of(name, getter(name))
                .flatMap(wanted -> types.stream()
                        .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                        .filter(method -> method.getName().equals(wanted)
                                && method.getParameterCount() == 0
                                && !method.isBridge()));
        return methods.findFirst()
                .or(() -> types.stream()
                        .flatMap(type -> Stream.of(type.getDeclaredFields()))
                        .filter(field -> field.getName().equals(name))
                        .findFirst());
    }

    /** The name of a property's JavaBeans getter. */
    public static String getter(String property) {
        return "get" + property.substring(0, 1).toUpperCase(Locale.ROOT) + property.substring(1);
    }

    /** The annotation of one of the {@link #marked} members. An explicit accessor does not inherit its component's. */
    public static <A extends Annotation> A annotation(Member member, Class<A> mark) {
        return findAnnotation(member, mark).orElseThrow();
    }

    static <A extends Annotation> Optional<A> findAnnotation(Member member, Class<A> mark) {
        Stream<RecordComponent> component = Stream.ofNullable(
                        member.getDeclaringClass().getRecordComponents())
                .flatMap(Stream::of)
                .filter(each -> each.getName().equals(member.getName()));
        return Stream.concat(Stream.of((AnnotatedElement) member), component.flatMap(Members::parts))
                .flatMap(element -> Stream.ofNullable(element.getAnnotation(mark)))
                .findFirst();
    }

    /** Kotlin's compiler puts an annotation on the field alone. */
    private static Stream<AnnotatedElement> parts(RecordComponent component) {
        Stream<Field> field = Stream.of(component.getDeclaringRecord().getDeclaredFields())
                .filter(each -> each.getName().equals(component.getName()));
        return Stream.concat(Stream.of(component, component.getAccessor()), field);
    }

    /** The name of a field, or of the property that a getter reads. */
    public static String propertyName(Member member) {
        String name = member.getName();
        String bare = name.replaceFirst("^(get|is)(?=\\p{Lu})", "");
        return member instanceof Field || bare.equals(name)
                ? name
                : Character.toLowerCase(bare.charAt(0)) + bare.substring(1);
    }

    /** Whether the whole owner is sensitive, or the member's property by its field or by any of its accessors. */
    public static boolean isSensitive(Class<?> owner, Member member) {
        return EventClasses.hierarchy(owner).stream().anyMatch(type -> type.isAnnotationPresent(Sensitive.class))
                || marked(owner, Sensitive.class).stream()
                        .anyMatch(each -> each.getName().equals(member.getName())
                                || propertyName(each).equalsIgnoreCase(propertyName(member)));
    }

    /** The type of a field, or the return type of a method. */
    public static Class<?> type(Member member) {
        return member instanceof Field field ? field.getType() : ((Method) member).getReturnType();
    }
}
