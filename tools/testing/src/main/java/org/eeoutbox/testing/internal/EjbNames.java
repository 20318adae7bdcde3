package org.eeoutbox.testing.internal;

import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Stateless;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Resolves the names in {@code @EJB(beanName)} and {@code @DependsOn}. */
@NullMarked
record EjbNames(List<Class<?>> application) {

    /** Empty if the test has excluded the bean. A module's name before a {@code #} or {@code /} is ignored. */
    Optional<Class<?>> find(String reference) {
        String name = reference.replaceFirst(".*[#/]", "");
        return application.stream()
                .filter(type -> SessionBeans.isSessionBean(type) && nameOf(type).equals(name))
                .findFirst();
    }

    /** Sorts singletons so that each follows those that it depends on. */
    List<Class<?>> inStartOrder(List<Class<?>> singletons) {
        List<Class<?>> order = new ArrayList<>();
        Set<Class<?>> visited = new HashSet<>();
        singletons.forEach(type -> visit(type, visited, order));
        order.retainAll(singletons);
        return order;
    }

    private void visit(Class<?> type, Set<Class<?>> visited, List<Class<?>> order) {
        if (!visited.add(type)) {
            return;
        }
        DependsOn dependencies = type.getAnnotation(DependsOn.class);
        if (dependencies != null) {
            for (String name : dependencies.value()) {
                find(name).ifPresent(dependency -> visit(dependency, visited, order));
            }
        }
        order.add(type);
    }

    private static String nameOf(Class<?> type) {
        Stateless stateless = type.getAnnotation(Stateless.class);
        if (stateless != null && !stateless.name().isEmpty()) {
            return stateless.name();
        }
        Singleton singleton = type.getAnnotation(Singleton.class);
        return singleton == null || singleton.name().isEmpty() ? type.getSimpleName() : singleton.name();
    }
}
