package org.eeoutbox.internal.host;

import java.util.stream.Stream;

/** The servers that need special treatment. Each is recognised by a system property, which survives the renaming of its classes. */
public enum ApplicationServer {
    /** GlassFish, Payara Server or Payara Micro. */
    GLASSFISH_OR_PAYARA("com.sun.aas.instanceRoot"),
    /** WildFly. Its {@code jboss.home.dir} is no evidence, since builds pass that to their tests. */
    WILDFLY("jboss.server.data.dir"),
    /** Open Liberty. */
    LIBERTY("wlp.install.dir");

    private final String property;

    ApplicationServer(String property) {
        this.property = property;
    }

    /** Whether this JVM is that server's. */
    public boolean isCurrent() {
        return System.getProperty(property) != null;
    }

    /** Whether this JVM is one of these servers', and not, for example, TomEE's, Quarkus's or a test's. */
    public static boolean isKnown() {
        return Stream.of(values()).anyMatch(ApplicationServer::isCurrent);
    }
}
