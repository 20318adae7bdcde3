package org.eeoutbox.jpa.provider;

import static org.eeoutbox.internal.reflect.Reflection.call;
import static org.eeoutbox.internal.reflect.Reflection.get;

import java.lang.reflect.InvocationTargetException;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.internal.reflect.Reflection;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * EclipseLink reads the tenant from properties of the client session. It has no resolver: applications set them in a listener, so
 * the current answer is what that listener gives a new client session. Such a session takes no connection until it is used.
 */
@NullMarked
record EclipseLinkTenant(Object unit, Object unitOfWork) implements SessionTenant {

    /** Never opens the persistence context, which would choose its tenant earlier than the application does. */
    static Optional<SessionTenant> of(Object em) throws ReflectiveOperationException {
        Object unit = get(em, "getAbstractSession");
        return !properties(unit).isEmpty()
                        && (Boolean) get(unit, "isServerSession")
                        && (Boolean) get(em, "hasActivePersistenceContext")
                ? Optional.of(new EclipseLinkTenant(unit, get(em, "getUnitOfWork")))
                : Optional.empty();
    }

    private static Collection<?> properties(Object unit) throws ReflectiveOperationException {
        return (Collection<?>) get(unit, "getMultitenantContextProperties");
    }

    @Override
    public Optional<Mismatch> mismatch(String tenant) throws ReflectiveOperationException {
        for (Object property : properties(unit)) {
            Object opened = call(unitOfWork, "getProperty", property);
            if (opened != null && !opened.equals(tenant)) {
                Object current = ofNewSession(property);
                // A value inherited from the unit is only a default, which the application may have replaced.
                if (current != null
                        && !current.equals(opened)
                        && !current.equals(call(unit, "getProperty", property))) {
                    return Optional.of(new Mismatch(opened, current));
                }
            }
        }
        return Optional.empty();
    }

    private @Nullable Object ofNewSession(Object property) throws ReflectiveOperationException {
        Object session;
        try {
            session = get(unit, "acquireClientSession");
        } catch (InvocationTargetException noAnswer) {
            return null;
        }
        try {
            return call(session, "getProperty", property);
        } finally {
            call(session, "release");
        }
    }

    @Override
    public boolean hasEntities() throws ReflectiveOperationException {
        return !((Map<?, ?>) get(unitOfWork, "getCloneMapping")).isEmpty();
    }

    @Override
    public void onAccess(Runnable action) throws ReflectiveOperationException {
        Class<?> type = Reflection.load("org.eclipse.persistence.sessions.SessionEventListener", unitOfWork);
        call(
                get(unitOfWork, "getEventManager"),
                "addListener",
                SessionListener.of(type, Set.of("preExecuteQuery"), action));
    }
}
