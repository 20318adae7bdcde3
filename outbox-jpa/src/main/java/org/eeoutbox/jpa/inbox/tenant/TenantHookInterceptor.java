package org.eeoutbox.jpa.inbox.tenant;

import jakarta.annotation.Priority;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;
import java.io.Serializable;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports the transactions that a container begins for a consumer, or for a bean that it calls, to {@link TenantHook}. Runs just
 * inside the container's interceptor, so that the application's interceptors find the transaction prepared.
 */
public abstract class TenantHookInterceptor implements Serializable {

    static final List<Class<?>> ALL = List.of(Required.class, RequiresNew.class, Ejb.class);

    private static final long serialVersionUID = 1L;
    private static final int PRIORITY = Interceptor.Priority.PLATFORM_BEFORE + 210;

    @Inject
    @SuppressWarnings({"serial", "NullAway.Init"})
    private TenantHook hook;

    TenantHookInterceptor() {}

    /**
     * Reports the current transaction to {@link TenantHook}. Skips the outbox's own beans, since the inbox calls the
     * hook itself where needed.
     */
    @AroundInvoke
    @Nullable
    Object prepare(InvocationContext call) throws Exception {
        if (!TenantHookExtension.isOfOutbox(call.getMethod().getDeclaringClass())) {
            hook.intercept();
        }
        return call.proceed();
    }

    /** Intercepts methods with {@code @Transactional(REQUIRED)}, the default type. */
    @Transactional
    @Interceptor
    @Priority(PRIORITY)
    public static class Required extends TenantHookInterceptor {
        private static final long serialVersionUID = 1L;

        /** For CDI. */
        public Required() {}
    }

    /** Intercepts methods with {@code @Transactional(REQUIRES_NEW)}. */
    @Transactional(Transactional.TxType.REQUIRES_NEW)
    @Interceptor
    @Priority(PRIORITY)
    public static class RequiresNew extends TenantHookInterceptor {
        private static final long serialVersionUID = 1L;

        /** For CDI. */
        public RequiresNew() {}
    }

    /** Intercepts session beans, whose transaction begins before all CDI interceptors run. */
    @EjbMethod
    @Interceptor
    @Priority(PRIORITY)
    public static class Ejb extends TenantHookInterceptor {
        private static final long serialVersionUID = 1L;

        /** For CDI. */
        public Ejb() {}
    }

    /** The interceptor binding that {@link TenantHookExtension} adds to the business methods of session beans. */
    @InterceptorBinding
    @Target({ElementType.METHOD, ElementType.TYPE})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface EjbMethod {}

    static final class EjbMethodLiteral extends AnnotationLiteral<EjbMethod> implements EjbMethod {
        private static final long serialVersionUID = 1L;
    }
}
