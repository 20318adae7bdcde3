package org.eeoutbox.jpa.inbox.transaction;

import jakarta.enterprise.inject.Stereotype;
import jakarta.interceptor.InterceptorBinding;
import jakarta.transaction.Transactional;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.eeoutbox.internal.reflect.Reflection;

/**
 * Reads from a consumer's annotations whether a checked exception rolls its container transaction back. EJB annotations
 * are matched by name, since a runtime may lack that API.
 */
record RollbackRules(ConsumerSignature consumer) {

    /** False if the method has no container transaction, or the application has declared that the exception commits. */
    boolean rollBackAfter(Exception checked) {
        if (isMarkedToCommit(checked.getClass())) {
            return false;
        }
        Set<Class<?>> seen = new HashSet<>();
        Transactional declared = transactional(consumer.method(), seen)
                .or(() -> transactional(consumer.beanClass(), seen))
                .orElse(null);
        if (declared == null) {
            return isContainerManagedEjb();
        }
        Class<?>[] exempt = declared.dontRollbackOn();
        return Stream.of(exempt).noneMatch(type -> type.isInstance(checked));
    }

    /** Also finds it on a stereotype or an interceptor binding, which may refer to each other. */
    private static Optional<Transactional> transactional(AnnotatedElement element, Set<Class<?>> seen) {
        Transactional direct = element.getAnnotation(Transactional.class);
        if (direct != null) {
            return Optional.of(direct);
        }
        return Stream.of(element.getAnnotations())
                .map(Annotation::annotationType)
                .filter(type -> type.isAnnotationPresent(Stereotype.class)
                        || type.isAnnotationPresent(InterceptorBinding.class))
                .filter(seen::add)
                .flatMap(type -> transactional(type, seen).stream())
                .findFirst();
    }

    private boolean isContainerManagedEjb() {
        Class<?> bean = consumer.beanClass();
        boolean beanManaged = ejbAnnotation(bean, "TransactionManagement")
                .filter(management ->
                        Reflection.member(management, "value").toString().equals("BEAN"))
                .isPresent();
        return !beanManaged
                && Stream.of("Stateless", "Singleton", "Stateful")
                        .anyMatch(kind -> ejbAnnotation(bean, kind).isPresent());
    }

    /** Whether the nearest {@code @ApplicationException} applies to the class, and has {@code rollback = false}. */
    private static boolean isMarkedToCommit(Class<?> thrown) {
        for (Class<?> type = thrown; type != null; type = type.getSuperclass()) {
            Annotation mark = ejbAnnotation(type, "ApplicationException").orElse(null);
            if (mark != null) {
                boolean applies =
                        type == thrown || Reflection.member(mark, "inherited").equals(true);
                return applies && Reflection.member(mark, "rollback").equals(false);
            }
        }
        return false;
    }

    private static Optional<Annotation> ejbAnnotation(Class<?> type, String simpleName) {
        return Stream.of(type.getDeclaredAnnotations())
                .filter(each -> each.annotationType().getName().equals("jakarta.ejb." + simpleName))
                .findFirst();
    }
}
