package org.eeoutbox.jpa.inbox;

import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.transaction.Transactional;
import java.lang.annotation.Annotation;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Arrays;
import java.util.stream.Stream;
import org.eeoutbox.Idempotent;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.jspecify.annotations.NullMarked;

/**
 * Binds each bean to the interceptors of one outbox. A container service; not for use by applications.
 *
 * <p>In an EAR with outbox-api in its lib directory, the WARs share the interceptor bindings, so every WAR's copy of an
 * interceptor would apply to the beans of all modules. This adds a second binding, whose class differs from WAR to WAR,
 * to the outbox's interceptors and to the beans that they serve. Letting the other copies merely proceed is no
 * alternative: WildFly looks up an EJB's interceptors by class name, and calls one copy with the instance of another.
 */
@NullMarked
public class EarExtension implements Extension {

    @SuppressWarnings("ReferenceEquality") // Class loaders have only identity.
    private static final boolean API_IS_SHARED =
            Idempotent.class.getClassLoader() != EarExtension.class.getClassLoader();

    /** For the container. */
    public EarExtension() {}

    /**
     * Adds the {@link Owner} binding to a type of this WAR. Runs after the other extensions that add bindings.
     * The bound {@code T} excludes no type, and keeps Weld from logging WELD-000411.
     */
    <T> void bind(@Observes @Priority(Interceptor.Priority.PLATFORM_AFTER) ProcessAnnotatedType<? extends T> event) {
        AnnotatedType<?> type = event.getAnnotatedType();
        if (API_IS_SHARED && isOurs(type) && hasOutboxBinding(type)) {
            event.configureAnnotatedType().remove(EarExtension::isOwner).add(new OwnerLiteral());
        }
    }

    /**
     * Whether a type belongs to this WAR. A bean outside the WARs belongs to the WAR whose path sorts first, because
     * extensions run in any order and a consumer must keep its inbox across restarts.
     */
    private static boolean isOurs(AnnotatedType<?> type) {
        Class<?> javaClass = type.getJavaClass();
        return !ApplicationLoader.isOfAnother(EarExtension.class, javaClass.getClassLoader())
                && type.getAnnotations().stream()
                        .filter(EarExtension::isOwner)
                        .allMatch(other -> path(Owner.class).compareTo(path(other.annotationType())) < 0);
    }

    private static String path(Class<?> type) {
        return String.valueOf(type.getResource("/" + type.getName().replace('.', '/') + ".class"));
    }

    private static boolean isOwner(Annotation annotation) {
        return annotation.annotationType().getName().equals(Owner.class.getName());
    }

    /**
     * Whether a type is an interceptor of the outbox, or a bean that is bound to one. An application's own interceptor
     * for {@code @Idempotent} does not count.
     */
    private static boolean hasOutboxBinding(AnnotatedType<?> type) {
        if (type.isAnnotationPresent(Interceptor.class)) {
            // The outbox's interceptors for @Transactional must also apply to beans without an outbox binding.
            return type.getJavaClass().getName().startsWith(EarExtension.class.getPackageName() + '.')
                    && !type.isAnnotationPresent(Transactional.class);
        }
        return Stream.concat(Stream.of(type), type.getMethods().stream())
                .flatMap(each -> each.getAnnotations().stream())
                .map(Annotation::annotationType)
                .anyMatch(EarExtension::isOutboxBinding);
    }

    /**
     * Whether an annotation is an interceptor binding of the outbox, or an application's stereotype or binding that
     * carries {@code @Idempotent}.
     */
    private static boolean isOutboxBinding(Class<? extends Annotation> annotation) {
        return (annotation.isAnnotationPresent(InterceptorBinding.class)
                        && annotation.getName().startsWith(Idempotent.class.getPackageName() + '.'))
                || annotation.isAnnotationPresent(Idempotent.class)
                || Arrays.stream(annotation.getAnnotations())
                        .anyMatch(meta -> meta.annotationType().isAnnotationPresent(Idempotent.class));
    }

    /** Marks the interceptors and beans of the WAR that has loaded this class. */
    @InterceptorBinding
    @Target(ElementType.TYPE)
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Owner {}

    private static final class OwnerLiteral extends AnnotationLiteral<Owner> implements Owner {
        private static final long serialVersionUID = 1L;
    }
}
