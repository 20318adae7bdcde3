package org.eeoutbox.internal.host;

import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.management.JMException;
import javax.management.ObjectName;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.reflect.Reflection;
import org.eeoutbox.internal.reflect.Types;

/** What a failed deployment needs on Open Liberty. On other servers, the methods find and do nothing. */
public final class LibertyDeployment {

    /** Liberty shows an application only the APIs of the enabled features. */
    private static final Map<String, String> API_BY_FEATURE = Map.of(
            "concurrent-3.0",
            "jakarta.enterprise.concurrent.ManagedThreadFactory",
            "enterpriseBeansLite-4.0",
            "jakarta.ejb.TimerService",
            "jsonb-3.0",
            "jakarta.json.bind.Jsonb",
            "mpConfig-3.1",
            "org.eclipse.microprofile.config.Config",
            "persistence-3.1",
            "jakarta.persistence.EntityManager",
            "servlet-6.0",
            "jakarta.servlet.ServletContainerInitializer");

    private static final Map<String, String> IN_EE_11 = Map.of(
            "concurrent-3.0", "concurrent-3.1", "persistence-3.1", "persistence-3.2", "servlet-6.0", "servlet-6.1");

    private LibertyDeployment() {}

    /** The features that the outbox and its relay need, and that the server lacks. */
    public static List<String> missingFeatures() {
        if (!ApplicationServer.LIBERTY.isCurrent()) {
            return List.of();
        }
        return API_BY_FEATURE.entrySet().stream()
                .filter(each -> !isVisible(each.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** A sentence that asks for all missing features; empty if none is missing. */
    public static Optional<String> featureAdvice() {
        List<String> missing = missingFeatures();
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> renamed = isVisible("jakarta.enterprise.invoke.Invoker") ? IN_EE_11 : Map.of();
        return Optional.of("Add <feature>"
                + String.join(
                        "</feature> <feature>",
                        missing.stream()
                                .map(name -> renamed.getOrDefault(name, name))
                                .toList())
                + "</feature> to Open Liberty's server.xml.");
    }

    private static boolean isVisible(String className) {
        return Types.find(className, LibertyDeployment.class.getClassLoader()).isPresent();
    }

    /**
     * Lets the corrected application deploy without a restart. Liberty caches each EJB's class by the EJB's name, until Weld cleans
     * up its {@code EjbServices}. Weld omits that if the discovery fails, so the next deployment would get the old classes.
     */
    public static void releaseEjbs(BeanManager beans) {
        if (!ApplicationServer.LIBERTY.isCurrent()) {
            return;
        }
        try {
            Class<?> type = Reflection.load("org.jboss.weld.ejb.spi.EjbServices", beans);
            Object ejbs = Reflection.call(Reflection.get(beans, "getServices"), "get", type);
            if (ejbs != null && !hasOverlappingNames()) {
                Reflection.call(ejbs, "cleanup");
            }
        } catch (ReflectiveOperationException | JMException | RuntimeException e) {
            // The next deployment notices the old classes, and asks for a restart.
            Log.named("org.eeoutbox.config").log(System.Logger.Level.DEBUG, "Could not release the EJBs.", e);
        }
    }

    /** Liberty's cleanup also drops the EJBs of each application whose name begins with this one's, which is not known yet. */
    private static boolean hasOverlappingNames() throws JMException {
        var all = new ObjectName("WebSphere:service=com.ibm.websphere.application.ApplicationMBean,*");
        List<String> names = ManagementFactory.getPlatformMBeanServer().queryNames(all, null).stream()
                .map(each -> each.getKeyProperty("name"))
                .toList();
        return names.stream()
                .anyMatch(name -> names.stream().anyMatch(other -> !other.equals(name) && other.startsWith(name)));
    }
}
