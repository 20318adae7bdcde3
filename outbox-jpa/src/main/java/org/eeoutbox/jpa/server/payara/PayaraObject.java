package org.eeoutbox.jpa.server.payara;

import static java.util.Objects.requireNonNull;

import org.eeoutbox.internal.reflect.Reflection;
import org.jspecify.annotations.Nullable;

/**
 * Reflective access to an internal object of Payara or GlassFish. Each method throws {@link IllegalStateException} if the
 * member is missing or fails.
 */
record PayaraObject(Object target) {

    /** Looks up one of the server's services by its interface. */
    static Object service(Class<?> contract) throws ReflectiveOperationException {
        return Class.forName("org.glassfish.internal.api.Globals")
                .getMethod("get", Class.class)
                .invoke(null, contract);
    }

    @Nullable
    Object call(String name, @Nullable Object... arguments) {
        try {
            return Reflection.call(target, name, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot call " + target.getClass().getName() + '.' + name, e);
        }
    }

    /** Calls a method that never returns null. */
    PayaraObject get(String name, @Nullable Object... arguments) {
        return new PayaraObject(requireNonNull(call(name, arguments), name));
    }

    boolean is(String name) {
        return Boolean.TRUE.equals(call(name));
    }

    @Nullable
    Object read(String field) {
        try {
            return Reflection.read(target, field);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    void write(String field, @Nullable Object value) {
        try {
            Reflection.field(target, field).set(target, value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
