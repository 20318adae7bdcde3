package org.eeoutbox.internal.log;

import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Separates an application's stack frames from those around them. */
@NullMarked
public final class Frames {

    /** The packages of the outbox at run time. */
    static final String OUTBOX = "org\\.eeoutbox\\.(relay|jpa|internal|spi|kafka|jms|rabbitmq|smallrye)";

    /** The classes that containers generate. */
    static final String PROXY = ".*(\\$Proxy|\\$\\$_Weld|\\$\\$\\$view).*";

    private static final Pattern PLATFORM = Pattern.compile("(java|javax|jakarta|jdk|sun|fish\\.payara"
            + "|com\\.(sun|ibm|arjuna|mysql|rabbitmq|zaxxer)"
            + "|io\\.(openliberty|smallrye|undertow|agroal|netty|vertx)"
            + "|org\\.(jboss|wildfly|xnio|glassfish|hibernate|eclipse|apache|postgresql|mariadb|h2)"
            + "|" + OUTBOX + ")\\..*|" + PROXY);

    private Frames() {}

    /**
     * Recognizes the JDK, servers, providers, drivers, the outbox itself, and the proxies that they generate.
     *
     * @param frame a class name, which the method and its location may follow
     * @return whether it is not the application's
     */
    public static boolean isPlatform(String frame) {
        return PLATFORM.matcher(frame).matches();
    }
}
