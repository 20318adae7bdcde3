package org.eeoutbox.internal.consumer;

import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.interceptor.InterceptorBinding;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/** Binds the interceptor that reports a consumer's transaction to its {@link CallOutcome}. Added by an extension. */
@NullMarked
@InterceptorBinding
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface TransactionWatched {

    /** An instance of {@link TransactionWatched}, for extensions that add it to a method. */
    final class Literal extends AnnotationLiteral<TransactionWatched> implements TransactionWatched {

        private static final long serialVersionUID = 1L;

        /** Creates the annotation literal. */
        public Literal() {}
    }
}
