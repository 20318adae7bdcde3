package org.eeoutbox.jpa.capture;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.eeoutbox.Sensitive;
import org.eeoutbox.internal.payload.InspectedSerializer;
import org.eeoutbox.spi.PayloadSerializer;

/** Finds what has an annotation in classes and in whatever they are made of. Safe for use by several threads. */
final class MarkedContent {

    private final Class<? extends Annotation> mark;
    private final Set<String> classes;
    private final boolean siblings;
    private final Function<Class<?>, Optional<Class<?>>> mixIns;
    private final Map<Class<?>, Optional<String>> known = new ConcurrentHashMap<>();

    MarkedContent(Class<? extends Annotation> mark) {
        this(mark, Set.of(), true, type -> Optional.empty());
    }

    /**
     * The named classes count as marked. With {@code siblings}, a class also has the content of the other subclasses of its
     * sealed supertypes. It always has that of its mix-in.
     */
    MarkedContent(
            Class<? extends Annotation> mark,
            Set<String> classes,
            boolean siblings,
            Function<Class<?>, Optional<Class<?>>> mixIns) {
        this.mixIns = mixIns;
        this.siblings = siblings;
        this.mark = mark;
        this.classes = classes;
    }

    /** Finds what is {@link Sensitive} in the payloads of a serializer. */
    static MarkedContent sensitive(PayloadSerializer serializer, Set<String> classes, boolean siblings) {
        return new MarkedContent(
                Sensitive.class,
                classes,
                siblings,
                type -> serializer instanceof InspectedSerializer own ? own.mixInOf(type) : Optional.empty());
    }

    /** The first such content of a class, as text for a message; empty if there is none. */
    Optional<String> of(Class<?> type) {
        Optional<String> found = known.get(type);
        if (found == null) {
            found = Optional.ofNullable(search(type, new HashSet<>()));
            known.put(type, found);
        }
        return found;
    }

    private String search(Type type, Set<Type> seen) {
        if (type == null || !seen.add(type)) {
            return null;
        }
        if (type instanceof Class<?> plain) {
            return plain.isArray() ? search(plain.getComponentType(), seen) : searchClass(plain, true, seen);
        }
        if (type instanceof ParameterizedType generic) {
            String found = search(generic.getRawType(), seen);
            return found != null ? found : searchAll(generic.getActualTypeArguments(), seen);
        }
        if (type instanceof GenericArrayType array) {
            return search(array.getGenericComponentType(), seen);
        }
        if (type instanceof TypeVariable<?> variable) {
            return searchAll(variable.getBounds(), seen);
        }
        return type instanceof WildcardType wildcard ? searchAll(wildcard.getUpperBounds(), seen) : null;
    }

    private String searchAll(Type[] types, Set<Type> seen) {
        for (Type type : types) {
            String found = search(type, seen);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    private String searchClass(Class<?> type, boolean subclasses, Set<Type> seen) {
        String mixedIn = mixIns.apply(type).map(mixIn -> search(mixIn, seen)).orElse(null);
        if (mixedIn != null || type.isPrimitive() || type.getName().startsWith("java.")) {
            return mixedIn;
        }
        if (isMarked(type) || classes.contains(type.getName())) {
            return type.getName();
        }
        try {
            return searchMembers(type, subclasses, seen);
        } catch (LinkageError | TypeNotPresentException e) {
            // A library's class with members of classes that are not there: nobody here has marked those.
            return null;
        }
    }

    private String searchMembers(Class<?> type, boolean subclasses, Set<Type> seen) {
        for (Method method : type.getDeclaredMethods()) {
            String found = isMarked(method)
                    ? type.getName() + "." + method.getName()
                    : isGetter(method) ? search(method.getGenericReturnType(), seen) : null;
            if (found != null) {
                return found;
            }
        }
        for (Field field : type.getDeclaredFields()) {
            if (Modifier.isStatic(field.getModifiers())) {
                continue;
            }
            String found =
                    isMarked(field) ? type.getName() + "." + field.getName() : search(field.getGenericType(), seen);
            if (found != null) {
                return found;
            }
        }
        String inherited = searchSupertype(type.getGenericSuperclass(), seen);
        for (Type parent : type.getGenericInterfaces()) {
            if (inherited == null) {
                inherited = searchSupertype(parent, seen);
            }
        }
        return inherited == null && subclasses && type.isSealed()
                ? searchAll(type.getPermittedSubclasses(), seen)
                : inherited;
    }

    /** Without siblings the supertype does not count as seen, because a property may still declare it. */
    private String searchSupertype(Type type, Set<Type> seen) {
        if (siblings || type == null) {
            return search(type, seen);
        }
        if (type instanceof ParameterizedType generic) {
            String found = searchSupertype(generic.getRawType(), seen);
            return found != null ? found : searchAll(generic.getActualTypeArguments(), seen);
        }
        return searchClass((Class<?>) type, false, seen);
    }

    /** A serialiser may write what it returns, whether there is a field for it or not. */
    private static boolean isGetter(Method method) {
        return method.getName().startsWith("get")
                && method.getParameterCount() == 0
                && Modifier.isPublic(method.getModifiers())
                && !Modifier.isStatic(method.getModifiers());
    }

    private boolean isMarked(AnnotatedElement element) {
        return element.isAnnotationPresent(mark);
    }
}
