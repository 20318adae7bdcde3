package org.eeoutbox.quarkus.internal.deployment;

import jakarta.enterprise.inject.Stereotype;
import jakarta.interceptor.InterceptorBinding;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.HashSet;
import java.util.Set;
import org.eeoutbox.relay.consumer.ConsumerMethod;

/** Decides which consumers can take a further interceptor without failing the build. */
final class Interception {

    private Interception() {}

    /**
     * Unlike a server, Quarkus rewrites final classes, final methods and private constructors. It cannot always do so, as with a record.
     * So such a consumer counts only if it already has an interceptor, without which it has no container's transaction either.
     */
    static boolean isPossible(ConsumerMethod consumer) {
        return consumer.isInterceptable()
                || hasBinding(consumer.signature().method(), new HashSet<>())
                || hasBinding(consumer.signature().beanClass(), new HashSet<>());
    }

    private static boolean hasBinding(AnnotatedElement element, Set<Class<?>> visited) {
        for (Annotation annotation : element.getAnnotations()) {
            Class<?> type = annotation.annotationType();
            if (type.isAnnotationPresent(InterceptorBinding.class)
                    || (type.isAnnotationPresent(Stereotype.class) && visited.add(type) && hasBinding(type, visited))) {
                return true;
            }
        }
        return false;
    }
}
