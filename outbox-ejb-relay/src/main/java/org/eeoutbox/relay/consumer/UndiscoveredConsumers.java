package org.eeoutbox.relay.consumer;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.NormalScope;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Stereotype;
import jakarta.enterprise.inject.Vetoed;
import jakarta.inject.Inject;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.log.Log;
import org.jspecify.annotations.NullMarked;

/**
 * Finds classes that have an {@code @Incoming} method but by mistake are not beans. CDI does not report a class without
 * a scope to extensions, so this reads the class files of the WAR, and of each jar that has a consumer or a {@code
 * beans.xml}. Thread-safe.
 */
@NullMarked
public final class UndiscoveredConsumers {

    private static final String INCOMING = "Lorg/eclipse/microprofile/reactive/messaging/Incoming;";

    private final Set<Class<?>> consumers = new HashSet<>();
    private final Set<Class<?>> beans = new HashSet<>();

    /** Records an enabled bean, and that it is a consumer if the given method has {@code @Incoming}. */
    public synchronized void add(Class<?> bean, Method method) {
        // A container need not list an overridden method, so any bean may be the subclass of a consumer.
        beans.add(bean);
        if (isIncoming(method) && !ApplicationLoader.isOfAnother(UndiscoveredConsumers.class, bean.getClassLoader())) {
            consumers.add(bean);
        }
    }

    /** Returns a sentence for each class that has an {@code @Incoming} method but is not a bean. To be called once all beans are known. */
    public synchronized List<String> problems() {
        Map<String, ArchiveClasses> archives = new TreeMap<>();
        ArchiveClasses.withAnnotatedBeans(ApplicationLoader.of(UndiscoveredConsumers.class))
                .forEach(archive -> archives.put(archive.root(), archive));
        consumers.stream()
                .flatMap(consumer -> ArchiveClasses.of(consumer).stream())
                .forEach(archive -> archives.put(archive.root(), archive));
        return archives.values().stream()
                .flatMap(archive -> candidates(archive).stream())
                .filter(type -> beans.stream().noneMatch(type::isAssignableFrom))
                .distinct()
                .sorted(Comparator.comparing(Class::getName))
                .flatMap(type -> mistake(type)
                        .map(text ->
                                "The class %s has an @Incoming method but would receive nothing, since %s. If it is meant to be unused, mark it @Vetoed."
                                        .formatted(type.getName(), text))
                        .stream())
                .toList();
    }

    /** Loads an archive's concrete classes that declare or inherit an {@code @Incoming} method. An unreadable archive has none. */
    private static List<Class<?>> candidates(ArchiveClasses archive) {
        Set<Class<?>> found = new HashSet<>();
        try {
            collect(archive, INCOMING, UndiscoveredConsumers::declaresConsumer, found);
        } catch (IOException | RuntimeException e) {
            Log.named("org.eeoutbox.consumer").log(System.Logger.Level.DEBUG, "Cannot read " + archive.root(), e);
        }
        return found.stream()
                .filter(type -> !Modifier.isAbstract(type.getModifiers()))
                .toList();
    }

    /** Adds the matching classes whose files contain a text, and the subclasses of those that are abstract. */
    private static void collect(ArchiveClasses archive, String text, Predicate<Class<?>> matches, Set<Class<?>> found)
            throws IOException {
        for (String name : archive.containing(text)) {
            Class<?> type = load(name, archive.loader()).filter(matches).orElse(null);
            if (type != null && found.add(type) && Modifier.isAbstract(type.getModifiers())) {
                collect(archive, name.replace('.', '/'), type::isAssignableFrom, found);
            }
        }
    }

    /** Empty for a class that no annotation could make a bean. */
    private static Optional<Class<?>> load(String name, ClassLoader loader) {
        try {
            Class<?> type = Class.forName(name, false, loader);
            // These resolve the parameter types here, where a missing class is caught.
            int members = type.getDeclaredConstructors().length + type.getDeclaredMethods().length;
            return members == 0 || type.isAnonymousClass() || type.isLocalClass()
                    ? Optional.empty()
                    : Optional.of(type);
        } catch (ClassNotFoundException | LinkageError needsAnAbsentLibrary) {
            return Optional.empty();
        }
    }

    /** An interface's abstract method makes no consumer. */
    private static boolean declaresConsumer(Class<?> type) {
        return Stream.of(type.getDeclaredMethods())
                .anyMatch(method -> isIncoming(method) && (!type.isInterface() || method.isDefault()));
    }

    /**
     * Returns why a class is not a bean, with the fix. Empty if the application seems to have disabled it on purpose.
     */
    private static Optional<String> mistake(Class<?> type) {
        if (type.isAnnotationPresent(Vetoed.class)
                || type.getPackage().isAnnotationPresent(Vetoed.class)
                || type.isAnnotationPresent(Alternative.class)) {
            return Optional.empty();
        }
        if (Stream.of(type.getAnnotations())
                .map(Annotation::annotationType)
                .noneMatch(UndiscoveredConsumers::definesBean)) {
            return Optional.of("it has no bean-defining annotation. Add @ApplicationScoped");
        }
        return Stream.of(type.getDeclaredConstructors())
                        .anyMatch(each -> each.getParameterCount() == 0 || each.isAnnotationPresent(Inject.class))
                ? Optional.empty()
                : Optional.of("CDI cannot call its constructor. Add @Inject to that");
    }

    private static boolean definesBean(Class<? extends Annotation> annotation) {
        return annotation == Dependent.class
                || annotation.isAnnotationPresent(NormalScope.class)
                || annotation.isAnnotationPresent(Stereotype.class)
                || annotation.getName().matches("jakarta\\.ejb\\.(Stateless|Stateful|Singleton)");
    }

    private static boolean isIncoming(Method method) {
        return Stream.of(method.getAnnotations()).anyMatch(ConsumerSignature::isIncoming);
    }
}
