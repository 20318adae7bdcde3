package org.eeoutbox.testing.internal;

import jakarta.ejb.EJB;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Qualifier;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds classes that a server manages and the kit's scan leaves out: unscoped web components and stateful EJBs, and the beans of
 * jars without a beans.xml. One is deployed only if it is injected and no other bean has its type. So it never competes with a
 * test's fake, and its own dependencies cannot fail a test that does not use it.
 */
@NullMarked
public final class InjectedComponents {
    /** As names, since an application need not have these APIs. */
    private static final Set<String> MARKERS = Set.of(
            "jakarta.ws.rs.Path",
            "jakarta.ws.rs.ApplicationPath",
            "jakarta.ws.rs.ext.Provider",
            "jakarta.servlet.annotation.WebServlet",
            "jakarta.servlet.annotation.WebFilter",
            "jakarta.servlet.annotation.WebListener",
            "jakarta.ejb.Stateful");

    private final Deployment deployment;
    private final Collection<Class<?>> excluded;
    private final Set<Class<?>> provided = new HashSet<>();
    private final List<Class<?>> found = new ArrayList<>();

    private InjectedComponents(Deployment deployment, Collection<Class<?>> excluded) {
        this.deployment = deployment;
        this.excluded = excluded;
    }

    /** Adds the components that the tests or the deployment's beans inject, directly or through each other. */
    public static Deployment addTo(Deployment deployment, List<Class<?>> tests, Collection<Class<?>> excluded) {
        InjectedComponents search = new InjectedComponents(deployment, excluded);
        deployment.beans().forEach(search::addProvidedTypes);
        deployment.beans().forEach(bean -> search.follow(bean, false));
        tests.forEach(test -> search.follow(test, true));
        search.addSharedEvents();
        return new Deployment(
                Stream.concat(deployment.classes().stream(), search.found.stream())
                        .distinct()
                        .toList(),
                Stream.concat(deployment.beans().stream(), search.found.stream())
                        .toList(),
                Set.copyOf(search.found));
    }

    /**
     * The outbox finds a jar's event class through the bean that fires it. If that is a component which this test does not deploy,
     * the event's consumers would fail the deployment for lack of a producer.
     */
    private void addSharedEvents() {
        List<Class<?>> consumed = new ArrayList<>();
        for (Class<?> bean : deployment.beans()) {
            for (AnnotatedElement member : members(bean)) {
                if (member instanceof Method method
                        && Stream.of(method.getAnnotations()).anyMatch(ConsumerSignature::isIncoming)) {
                    Stream.of(method.getGenericParameterTypes())
                            .flatMap(InjectedComponents::classesIn)
                            .forEach(consumed::add);
                }
            }
        }
        deployment.classes().stream()
                .filter(type -> isComponent(type) && !provided.contains(type))
                .flatMap(component -> members(component).stream())
                .filter(member -> member.isAnnotationPresent(Inject.class))
                .flatMap(member -> member instanceof Field field
                        ? Stream.of(field.getGenericType())
                        : Stream.of(((Executable) member).getGenericParameterTypes()))
                .flatMap(InjectedComponents::classesIn)
                .filter(type -> type.isAnnotationPresent(Outboxed.class)
                        && consumed.stream().anyMatch(type::isAssignableFrom))
                .filter(event -> !provided.contains(event) && !excluded.contains(event))
                .distinct()
                .forEach(found::add);
    }

    /** The class itself, or the type arguments of a wrapper such as {@code Event} or {@code List}. */
    private static Stream<Class<?>> classesIn(Type type) {
        if (type instanceof ParameterizedType generic) {
            return Stream.of(generic.getActualTypeArguments()).flatMap(InjectedComponents::classesIn);
        }
        return type instanceof Class<?> plain ? Stream.of(plain) : Stream.empty();
    }

    private void addProvidedTypes(Class<?> bean) {
        provided.add(bean);
        for (AnnotatedElement member : members(bean)) {
            if (member.isAnnotationPresent(Produces.class)) {
                provided.add(member instanceof Field field ? field.getType() : ((Method) member).getReturnType());
            }
        }
    }

    /** A discovered bean deploys with an unsatisfied {@code Instance}, so its lookups are not followed. */
    private void follow(Class<?> type, boolean withLookups) {
        for (AnnotatedElement member : members(type)) {
            if (!member.isAnnotationPresent(Inject.class) && !member.isAnnotationPresent(EJB.class)) {
                continue;
            }
            if (member instanceof Field field) {
                require(field, withLookups ? lookedUp(field.getType(), field.getGenericType()) : field.getType());
            } else if (member instanceof Executable executable) {
                for (Parameter each : executable.getParameters()) {
                    require(each, withLookups ? lookedUp(each.getType(), each.getParameterizedType()) : each.getType());
                }
            }
        }
    }

    private static Class<?> lookedUp(Class<?> raw, Type declared) {
        if (jakarta.inject.Provider.class.isAssignableFrom(raw)
                && declared instanceof ParameterizedType lookup
                && lookup.getActualTypeArguments()[0] instanceof Class<?> target) {
            return target;
        }
        return raw;
    }

    private void require(AnnotatedElement point, Class<?> wanted) {
        if (isQualified(point) || provided.stream().anyMatch(wanted::isAssignableFrom)) {
            return;
        }
        Stream.<Class<?>>concat(Stream.of(wanted), deployment.classes().stream().filter(wanted::isAssignableFrom))
                .filter(type -> !Modifier.isAbstract(type.getModifiers()) && !excluded.contains(type))
                .filter(type -> isComponent(type) || Deployment.isBeanOfImplicitArchive(type))
                .findFirst()
                .ifPresent(component -> {
                    found.add(component);
                    addProvidedTypes(component);
                    follow(component, true);
                });
    }

    /** A qualifier such as {@code @RestClient} asks for something other than the component. */
    private static boolean isQualified(AnnotatedElement point) {
        return Stream.of(point.getAnnotations())
                .map(Annotation::annotationType)
                .anyMatch(mark ->
                        mark.isAnnotationPresent(Qualifier.class) && mark != Default.class && mark != Any.class);
    }

    private static boolean isComponent(@Nullable Class<?> type) {
        return type != null
                && (Stream.of(type.getAnnotations())
                                .anyMatch(mark ->
                                        MARKERS.contains(mark.annotationType().getName()))
                        || isComponent(type.getSuperclass())
                        || Stream.of(type.getInterfaces()).anyMatch(InjectedComponents::isComponent));
    }

    private static List<AnnotatedElement> members(Class<?> type) {
        try {
            List<AnnotatedElement> members = new ArrayList<>(List.of(type.getDeclaredConstructors()));
            for (Class<?> each = type; each != null; each = each.getSuperclass()) {
                members.addAll(List.of(each.getDeclaredFields()));
                members.addAll(List.of(each.getDeclaredMethods()));
            }
            return Collections.unmodifiableList(members);
        } catch (LinkageError optionalDependencyIsAbsent) {
            // Weld skips such a class too.
            return List.of();
        }
    }
}
