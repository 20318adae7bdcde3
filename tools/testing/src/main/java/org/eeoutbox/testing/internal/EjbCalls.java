package org.eeoutbox.testing.internal;

import jakarta.annotation.Priority;
import jakarta.ejb.ApplicationException;
import jakarta.ejb.EJBException;
import jakarta.ejb.EJBTransactionRequiredException;
import jakarta.ejb.EJBTransactionRolledbackException;
import jakarta.enterprise.inject.Intercepted;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.RollbackException;
import jakarta.transaction.TransactionRequiredException;
import jakarta.transaction.TransactionalException;
import java.io.Serializable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.rmi.RemoteException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Ends a call of a session bean as an EJB container does. It runs outside the interceptor that manages the transaction. */
@Interceptor
@EjbCalls.ThroughView
@Priority(Interceptor.Priority.PLATFORM_BEFORE)
class EjbCalls implements Serializable {
    private static final long serialVersionUID = 1L;

    /** Marks the methods that the container calls, which need not be public. A test calls a timer's method in its place. */
    private static final Pattern CALLBACK = Pattern.compile(
            "jakarta\\.(ejb\\.(Schedules?|Timeout|EJB)|inject\\.Inject|annotation\\.(PostConstruct|PreDestroy|Resource)"
                    + "|interceptor\\.Around.+|persistence\\..+|enterprise\\..+\\.(Produces|Disposes|Observes.*))");

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @interface ThroughView {}

    static final class Binding extends AnnotationLiteral<ThroughView> implements ThroughView {
        private static final long serialVersionUID = 1L;
    }

    private final Class<?> beanClass;

    @Inject
    EjbCalls(@Intercepted Bean<?> bean) {
        this.beanClass = bean.getBeanClass();
    }

    static boolean appliesTo(Method method) {
        if ((method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL)) != 0) {
            return false;
        }
        return Modifier.isPublic(method.getModifiers())
                || Annotations.of(method).stream()
                        .map(mark -> mark.annotationType().getName())
                        .noneMatch(CALLBACK.asMatchPredicate());
    }

    @AroundInvoke
    @Nullable
    Object call(InvocationContext call) throws Exception {
        Method method = call.getMethod();
        if (!Modifier.isPublic(method.getModifiers())) {
            throw new EJBException(beanClass.getName() + "." + method.getName()
                    + " is not public, so a server refuses to call it through a reference to the EJB. Make it public.");
        }
        boolean joined = NarayanaServices.isOpen() && SessionBeans.joinsTransaction(beanClass, method);
        try {
            return call.proceed();
        } catch (Exception e) {
            throw isApplicationException(e, method) ? e : wrapped(e, joined);
        } catch (Error e) {
            // The direct cause of an EJBException has to be an Exception.
            throw wrapped(new Exception(e), joined);
        }
    }

    private boolean isApplicationException(Exception thrown, Method method) {
        if (!(thrown instanceof RuntimeException)) {
            boolean ofCommit = thrown instanceof RollbackException && SessionBeans.isContainerManaged(beanClass);
            return !ofCommit
                    && !(thrown instanceof RemoteException)
                    && Stream.of(method.getExceptionTypes()).anyMatch(type -> type.isInstance(thrown));
        }
        for (Class<?> type = thrown.getClass(); type != null; type = type.getSuperclass()) {
            ApplicationException mark = type.getDeclaredAnnotation(ApplicationException.class);
            if (mark != null) {
                return mark.inherited() || type == thrown.getClass();
            }
        }
        return false;
    }

    private static EJBException wrapped(Exception thrown, boolean joined) {
        if (joined && !(thrown instanceof EJBTransactionRolledbackException)) {
            return new EJBTransactionRolledbackException(thrown.toString(), thrown);
        }
        if (thrown instanceof TransactionalException && thrown.getCause() instanceof TransactionRequiredException) {
            return new EJBTransactionRequiredException(thrown.getMessage());
        }
        return thrown instanceof EJBException already ? already : new EJBException(thrown.toString(), thrown);
    }
}
