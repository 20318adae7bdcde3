package org.eeoutbox.jpa.payload;

import jakarta.json.bind.config.PropertyVisibilityStrategy;
import java.lang.reflect.Field;
import java.lang.reflect.Method;

/** The members through which JSON-B sets state: those visible in writing, and the fields behind public getters. */
record Mutators(PropertyVisibilityStrategy writing) implements PropertyVisibilityStrategy {

    @Override
    public boolean isVisible(Field field) {
        return writing.isVisible(field)
                || (new JsonbClass(field.getDeclaringClass())
                                .declared.stream().anyMatch(each -> field.equals(each.field) && each.isBehindGetter())
                        && field.trySetAccessible());
    }

    @Override
    public boolean isVisible(Method method) {
        return writing.isVisible(method);
    }
}
