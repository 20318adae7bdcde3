package org.eeoutbox.jpa.provider;

import static java.util.Objects.requireNonNull;
import static org.eeoutbox.jpa.provider.PublicMethods.call;
import static org.eeoutbox.jpa.provider.PublicMethods.get;

import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.util.Optional;
import java.util.Set;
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
                PublicMethods.exists(session, "getTenantIdentifierValue")
                        ? "getTenantIdentifierValue"
                        : "getTenantIdentifier");
        Object current;
        try {
            current = call(resolver, "resolveCurrentTenantIdentifier");
        } catch (InvocationTargetException noAnswer) {
            return Optional.empty();
        }
        return opened == null
                        || current == null
                        || opened.equals(current)
                        || (Boolean) requireNonNull(call(resolver, "isRoot", opened))
                ? Optional.empty()
                : Optional.of(new Mismatch(opened, current));
    }

    @Override
    public boolean hasEntities() throws ReflectiveOperationException {
        return (Integer) get(get(session, "getStatistics"), "getEntityCount") > 0;
    }

    @Override
    public void onAccess(Runnable action) throws ReflectiveOperationException {
        Class<?> type = Class.forName(
                "org.hibernate.SessionEventListener", false, session.getClass().getClassLoader());
        Object listeners = Array.newInstance(type, 1);
        Array.set(listeners, 0, PublicMethods.listener(type, ACCESSES, action));
        call(session, "addEventListeners", listeners);
    }
}
