package org.eeoutbox.jpa.guard;

import org.eeoutbox.internal.host.ApplicationServer;

/** Whether a guard applies. */
@FunctionalInterface
interface Condition {

    Condition ALWAYS = classes -> true;
    Condition GLASSFISH_OR_PAYARA = classes -> ApplicationServer.GLASSFISH_OR_PAYARA.isCurrent();
    Condition WILDFLY = classes -> ApplicationServer.WILDFLY.isCurrent();
    Condition LIBERTY = classes -> ApplicationServer.LIBERTY.isCurrent();

    boolean holds(VisibleClasses classes);

    static Condition sees(String publicClass) {
        return classes -> classes.has(publicClass);
    }

    /** An application may bring its own pool, whose class loader does not see the server's. */
    static Condition isOf(String packagePrefix) {
        return classes -> classes.origin().getName().startsWith(packagePrefix);
    }

    default Condition and(Condition other) {
        return classes -> holds(classes) && other.holds(classes);
    }

    default Condition or(Condition other) {
        return classes -> holds(classes) || other.holds(classes);
    }
}
