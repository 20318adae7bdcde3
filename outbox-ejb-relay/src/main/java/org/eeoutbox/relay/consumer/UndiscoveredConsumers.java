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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.relay.PendingLogMessage;
import org.eeoutbox.relay.RelayLog;
import org.jspecify.annotations.NullMarked;

/**
 * Finds classes that have an {@code @Incoming} method but by mistake are not beans. CDI does not report a class without
 * a scope to extensions, so this reads the class files of each jar or folder that has a consumer. Thread-safe.
 */
@NullMarked
public final class UndiscoveredConsumers {

    private static final String INCOMING = "Lorg/eclipse/microprofile/reactive/messaging/Incoming;";

    private final Set<Class<?>> consumers = new HashSet<>();

    /** Records an enabled bean as a consumer if the given method has {@code @Incoming}. */
    public synchronized void add(Class<?> bean, Method method) {
        if (isIncoming(method) && !ApplicationLoader.isOfAnother(UndiscoveredConsumers.class, bean.getClassLoader())) {
            consumers.add(bean);
        }
    }

    /**
     * Returns a warning for each class that has an {@code @Incoming} method but is not a bean. To be called once all
     * beans are known.
     */
    public synchronized List<PendingLogMessage> notices() {
        Map<String, ArchiveClasses> archives = new TreeMap<>();
        consumers.stream()
                .flatMap(consumer -> ArchiveClasses.of(consumer).stream())
                .forEach(archive -> archives.put(archive.root(), archive));
        return archives.values().stream()
                .flatMap(archive -> candidates(archive).stream())
                .filter(type -> consumers.stream().noneMatch(type::isAssignableFrom))
                .sorted(Comparator.comparing(Class::getName))
                .flatMap(type ->
                        mistake(type)
                                .map(text -> PendingLogMessage.of(RelayLog.NO_BEAN, type.getName(), text))
                                .stream())
                .toList();
    }

    /**
     * Loads an archive's classes that have an {@code @Incoming} method. Read errors are ignored, since only a warning
     * depends on the result.
     */
    private static List<Class<?>> candidates(ArchiveClasses archive) {
        List<Class<?>> found = new ArrayList<>();
        try {
            for (String name : archive.containing(INCOMING)) {
                consumerClass(name, archive.member().getClassLoader()).ifPresent(found::add);
            }
        } catch (IOException | RuntimeException e) {
            Log.named("org.eeoutbox.consumer").log(System.Logger.Level.DEBUG, "Cannot read " + archive.root(), e);
        }
        return found;
    }

    private static Optional<Class<?>> consumerClass(String name, ClassLoader loader) {
        try {
            Class<?> type = Class.forName(name, false, loader);
            // getDeclaredConstructors() resolves the parameter types here, where a missing class is caught.
            return !Modifier.isAbstract(type.getModifiers())
                            && type.getDeclaredConstructors().length > 0
                            && Stream.of(type.getDeclaredMethods()).anyMatch(UndiscoveredConsumers::isIncoming)
                    ? Optional.of(type)
                    : Optional.empty();
        } catch (ClassNotFoundException | LinkageError needsAnAbsentLibrary) {
            return Optional.empty();
        }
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
