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

    /** The outbox's own transactions need the hook only where the inbox asks for it. */
    @AroundInvoke
    @Nullable
    Object prepare(InvocationContext call) throws Exception {
        if (!TenantHookExtension.isOfOutbox(call.getMethod().getDeclaringClass())) {
            hook.intercept();
        }
        return call.proceed();
    }

    /** For the default type of {@code @Transactional}. */
    @Transactional
    @Interceptor
    @Priority(PRIORITY)
    public static class Required extends TenantHookInterceptor {
        private static final long serialVersionUID = 1L;

        /** For CDI. */
        public Required() {}
    }

    /** For the other type that begins a transaction. */
    @Transactional(Transactional.TxType.REQUIRES_NEW)
    @Interceptor
    @Priority(PRIORITY)
    public static class RequiresNew extends TenantHookInterceptor {
        private static final long serialVersionUID = 1L;

        /** For CDI. */
        public RequiresNew() {}
    }

    /** For session beans, whose transaction begins before all CDI interceptors. */
    @EjbMethod
    @Interceptor
    @Priority(PRIORITY)
    public static class Ejb extends TenantHookInterceptor {
        private static final long serialVersionUID = 1L;

        /** For CDI, and for the subclass that Payara generates. */
        public Ejb() {}
    }

    /** Added by {@link TenantHookExtension}. */
    @InterceptorBinding
    @Target({ElementType.METHOD, ElementType.TYPE})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface EjbMethod {}

    static final class EjbMethodLiteral extends AnnotationLiteral<EjbMethod> implements EjbMethod {
        private static final long serialVersionUID = 1L;
    }
}
