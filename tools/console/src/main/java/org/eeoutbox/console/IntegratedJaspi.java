package org.eeoutbox.console;

import jakarta.servlet.ServletContext;
import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.ObjectName;
import org.eeoutbox.internal.log.Log;
import org.jspecify.annotations.NullMarked;

/**
 * By default WildFly accepts a Jakarta Security login only for users that its own realm has too, and fails the others'
 * requests before any servlet runs. The console cannot show the fix then, so it logs it when it first asks for a login.
 */
@NullMarked
final class IntegratedJaspi {

    private static final AtomicBoolean CHECKED = new AtomicBoolean();

    private IntegratedJaspi() {}

    static void warnOnce(ServletContext application) {
        if (!CHECKED.getAndSet(true)
                && application.getServerInfo().contains("WildFly")
                && isOn()
                && DefaultLogin.hasMechanism()) {
            Log.named("org.eeoutbox.console")
                    .log(
                            System.Logger.Level.WARNING,
                            "OUTBOX-180 The application has a Jakarta Security login. In the default security domain,"
                                    + " WildFly answers 500 (ELY01177) to each user that its own realm lacks. To accept"
                                    + " the users of an IdentityStore, run this in jboss-cli.sh and reload:"
                                    + " /subsystem=undertow/application-security-domain=other"
                                    + ":write-attribute(name=integrated-jaspi, value=false)");
        }
    }

    private static boolean isOn() {
        try {
            ObjectName domain = new ObjectName("jboss.as:subsystem=undertow,application-security-domain=other");
            return Boolean.TRUE.equals(
                    ManagementFactory.getPlatformMBeanServer().getAttribute(domain, "integratedJaspi"));
        } catch (JMException | JMRuntimeException e) {
            return false; // The server has no such domain, or does not show its configuration.
        }
    }
}
