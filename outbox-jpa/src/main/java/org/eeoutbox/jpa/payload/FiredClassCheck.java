package org.eeoutbox.jpa.payload;

import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import jakarta.json.bind.annotation.JsonbTypeSerializer;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.Mistake;
import org.eeoutbox.internal.log.Log;

/** Reports the {@link WriteDifferences} of the classes that JSON-B writes, and of their declared parts. Thread-safe. */
public final class FiredClassCheck {

    private final Config config;
    private final Set<Class<?>> passed = ConcurrentHashMap.newKeySet();

    public FiredClassCheck(Config config) {
        this.config = config;
    }

    /** Throws if the class or one of its parts has a mistake. */
    public void check(Class<?> eventClass) {
        if (passed.contains(eventClass)) {
            return;
        }
        synchronized (this) {
            Search search = new Search();
            search.visit(eventClass);
            Mistake.refuse(search.mistakes);
            passed.addAll(search.visited);
        }
    }

    private final class Search {
        private final Set<Class<?>> visited = new HashSet<>();
        private final List<Mistake> mistakes = new ArrayList<>();

        void visit(Type type) {
            if (type instanceof ParameterizedType generic) {
                visit(generic.getRawType());
                visitArguments(generic);
            } else if (type instanceof WildcardType wildcard) {
                visit(wildcard.getUpperBounds()[0]);
            } else if (type instanceof GenericArrayType array) {
                visit(array.getGenericComponentType());
            } else if (type instanceof Class<?> plain && !passed.contains(plain) && visited.add(plain)) {
                try {
                    visitClass(plain);
                } catch (RuntimeException | LinkageError e) {
                    // For example, the class names an absent optional dependency. That must not fail its events.
                    Log.named("org.eeoutbox.capture")
                            .log(System.Logger.Level.DEBUG, "Could not check the class " + plain.getName(), e);
                }
            }
        }

        /** A typed id, such as {@code Id<Order>}, holds no value of its argument. */
        private void visitArguments(ParameterizedType type) {
            Class<?> raw = (Class<?>) type.getRawType();
            if (DeclaredTypes.isContainer(raw)
                    || Property.of(raw).stream().anyMatch(each -> !(each.type() instanceof Class<?>))) {
                List.of(type.getActualTypeArguments()).forEach(this::visit);
            }
        }

        private void visitClass(Class<?> type) {
            if (type.isArray()) {
                visit(type.getComponentType());
                return;
            }
            if (type.isPrimitive() || Shape.isLibrary(type) || DeclaredTypes.isContainer(type)) {
                return;
            }
            Shape shape = new Shape(type);
            if (shape.customised) {
                return;
            }
            if (type.isEnum()) {
                add(WriteDifferences.ofEnum(type));
                return;
            }
            List<Property> properties = Property.of(type).stream()
                    .filter(each -> !each.isTransient())
                    .toList();
            // ClassChecks reports a class that has problems.
            if (shape.problems.isEmpty() && !Modifier.isAbstract(type.getModifiers())) {
                add(WriteDifferences.ofBean(type, properties));
            }
            for (Property property : properties) {
                if (property.isVisible()
                        && !property.has(JsonbTypeAdapter.class)
                        && !property.has(JsonbTypeSerializer.class)) {
                    visit(property.type());
                }
            }
            visitHierarchy(type);
        }

        private void visitHierarchy(Class<?> type) {
            for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
                if (owner.getGenericSuperclass() instanceof ParameterizedType parent) {
                    visitArguments(parent);
                }
            }
            if (type.isSealed()) {
                List.of(type.getPermittedSubclasses()).forEach(this::visit);
            }
            JsonbTypeInfo subtypes = type.getAnnotation(JsonbTypeInfo.class);
            if (subtypes != null) {
                List.of(subtypes.value()).forEach(subtype -> visit(subtype.type()));
            }
        }

        private void add(ClassDifferences differences) {
            if (differences.isMistake(config)) {
                mistakes.add(differences.inWriting());
            }
        }
    }
}
