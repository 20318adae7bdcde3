package org.eeoutbox.testing.internal;

import jakarta.enterprise.context.NormalScope;
import jakarta.enterprise.context.spi.Context;
import jakarta.enterprise.context.spi.Contextual;
import jakarta.enterprise.context.spi.CreationalContext;
import java.lang.annotation.Annotation;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.Nullable;

/** Stores no instances, so that each call of a bean's proxy goes to the current value of the test's field. */
final class FieldContext implements Context {
    @NormalScope
    @Retention(RetentionPolicy.RUNTIME)
    @Target({ElementType.TYPE, ElementType.METHOD, ElementType.FIELD})
    @interface FieldScoped {}

    @Override
    public Class<? extends Annotation> getScope() {
        return FieldScoped.class;
    }

    @Override
    public <T> T get(Contextual<T> bean, CreationalContext<T> context) {
        return bean.create(context);
    }

    @Override
    public <T> @Nullable T get(Contextual<T> bean) {
        return null;
    }

    @Override
    public boolean isActive() {
        return true;
    }
}
