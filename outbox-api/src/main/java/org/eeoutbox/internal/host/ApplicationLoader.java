package org.eeoutbox.internal.host;

import org.eeoutbox.internal.reflect.Types;

/** Where an extension finds what the application brings: its configuration, its descriptors, its classes. */
public final class ApplicationLoader {

    private ApplicationLoader() {}

    /**
     * The thread's context class loader, if it is one of the application that has the outbox. It need not be: while an
     * EAR starts, WildFly's is that of the EAR, which does not see into the WAR. For an outbox in an EAR's lib
     * directory, it is always the loader of the EJB module that hosts the outbox.
     *
     * @param ours a class of the outbox
     * @return the context class loader if it sees this class, and else the loader of the class
     */
    public static ClassLoader of(Class<?> ours) {
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        return HostLoaders.of(ours).orElseGet(() -> seenFrom(context, ours) == ours ? context : ours.getClassLoader());
    }

    /**
     * Whether code belongs to another module of the same EAR, which has an outbox of its own.
     *
     * @param ours a class of this outbox
     * @param loaders those that may tell, the surest first; may hold {@code null}
     * @return whether the first of them that sees a class of that name sees another one
     */
    public static boolean isOfAnother(Class<?> ours, ClassLoader... loaders) {
        for (ClassLoader loader : loaders) {
            Class<?> seen = loader == null ? null : seenFrom(loader, ours);
            if (seen != null) {
                return seen != ours;
            }
        }
        return false;
    }

    private static Class<?> seenFrom(ClassLoader context, Class<?> ours) {
        return Types.find(ours.getName(), context).orElse(null);
    }
}
