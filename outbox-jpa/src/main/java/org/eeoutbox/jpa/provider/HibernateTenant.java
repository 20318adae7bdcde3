package org.eeoutbox.jpa.provider;

import static org.eeoutbox.internal.reflect.Reflection.call;
import static org.eeoutbox.internal.reflect.Reflection.get;

import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.internal.reflect.Reflection;
import org.jspecify.annotations.NullMarked;

/** Hibernate asks its {@code CurrentTenantIdentifierResolver} once for a session, in each style of multi-tenancy. */
@NullMarked
record HibernateTenant(Object session, Object resolver) implements SessionTenant {

    private static final Set<String> ACCESSES =
            Set.of("jdbcConnectionAcquisitionStart", "jdbcPrepareStatementStart", "cacheGetStart");

    static Optional<SessionTenant> of(Object session) throws ReflectiveOperationException {
        return Optional.ofNullable(call(get(session, "getFactory"), "getCurrentTenantIdentifierResolver"))
                .map(resolver -> new HibernateTenant(session, resolver));
    }

    @Override
    public Optional<Mismatch> mismatch(String tenant) throws ReflectiveOperationException {
        // Before Hibernate 6.4, an identifier was always text.
        Object opened = call(
                session,
                Reflection.publicMethod(session.getClass(), "getTenantIdentifierValue")
                                .isPresent()
                        ? "getTenantIdentifierValue"
                        : "getTenantIdentifier");
        Object current;
        try {
            current = call(resolver, "resolveCurrentTenantIdentifier");
        } catch (InvocationTargetException noAnswer) {
            return Optional.empty();
        }
        return opened == null || current == null || opened.equals(current) || (Boolean) get(resolver, "isRoot", opened)
                ? Optional.empty()
                : Optional.of(new Mismatch(opened, current));
    }

    @Override
    public boolean hasEntities() throws ReflectiveOperationException {
        return (Integer) get(get(session, "getStatistics"), "getEntityCount") > 0;
    }

    @Override
    public void onAccess(Runnable action) throws ReflectiveOperationException {
        Class<?> type = Reflection.load("org.hibernate.SessionEventListener", session);
        Object listeners = Array.newInstance(type, 1);
        Array.set(listeners, 0, SessionListener.of(type, ACCESSES, action));
        call(session, "addEventListeners", listeners);
    }
}
