package org.eeoutbox.jpa.guard;

/** Whether a guard applies. A server is recognised by a system property, which survives the renaming of its classes. */
@FunctionalInterface
interface Condition {

    Condition ALWAYS = classes -> true;
    Condition GLASSFISH_OR_PAYARA = classes -> System.getProperty("com.sun.aas.instanceRoot") != null;
    Condition WILDFLY = classes -> System.getProperty("jboss.server.data.dir") != null;
    Condition LIBERTY = classes -> System.getProperty("wlp.install.dir") != null;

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
