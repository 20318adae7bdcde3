package org.eeoutbox.jpa.wiring;

import static java.util.Objects.requireNonNull;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.ProcessBean;
import jakarta.enterprise.inject.spi.ProcessInjectionTarget;
import java.lang.annotation.Annotation;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ConfigApi;
import org.eeoutbox.internal.config.Problems;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.host.DeploymentReport;
import org.eeoutbox.internal.host.HostLoaders;
import org.eeoutbox.internal.host.LibertyDeployment;
import org.eeoutbox.internal.host.Packaging;
import org.eeoutbox.internal.reflect.Types;
import org.eeoutbox.jpa.guard.Component;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the module that hosts the outbox, and fails a deployment whose layout cannot work. A container service; not for
 * use by applications.
 */
@NullMarked
public class ModuleExtension implements Extension {
    /** The fix for every EAR whose persistence unit is in an EJB jar. */
    public static final String EAR_SETUP = "In an EAR, let the EJB jar that holds the persistence unit depend on"
            + " org.eeoutbox:outbox-starter-ear, and remove the other starters from all modules.";

    private static final String NO_HOST =
            "No EJB jar hosts the outbox. The annotation processor of outbox-starter-ear adds the"
                    + " package org.eeoutbox.generated to the EJB jar whose persistence.xml has"
                    + " <mapping-file>META-INF/outbox-orm.xml</mapping-file>. Let that jar depend on the starter, and"
                    + " rebuild it. On JDK 23 or later, compile with -proc:full and run mvn clean first,"
                    + " since Maven does not recompile for that option; with annotationProcessorPaths, list the"
                    + " starter there too. If Maven does not build the jar, or the unit is in the EAR's lib, pass"
                    + " -Aoutbox.unit=<name of the unit>. The jar's beans.xml must not turn bean discovery off.";

    private final Map<Class<?>, Bean<?>> resources = new ConcurrentHashMap<>();
    private final Set<String> misplaced = ConcurrentHashMap.newKeySet();
    private final Set<ClassLoader> checkedModules = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Bean<?> moduleBeans;

    /** For the container. */
    public ModuleExtension() {
        ConfigApi.require();
    }

    /** Other extensions read the configuration only after all types are discovered. */
    void findHost(@Observes ProcessAnnotatedType<? extends ModuleBeans> event) {
        Class<?> type = event.getAnnotatedType().getJavaClass();
        if (type != ModuleBeans.class) {
            HostLoaders.register(ModuleExtension.class, type);
        }
    }

    void collect(@Observes ProcessBean<?> event) {
        Bean<?> bean = event.getBean();
        if (bean.getTypes().contains(ModuleResources.class)) {
            resources.put(bean.getBeanClass(), bean);
        } else if (bean.getTypes().contains(ModuleBeans.class)) {
            moduleBeans = bean;
        }
        if (bean.getQualifiers().stream().anyMatch(ModuleExtension::isSmallRyeKafka)) {
            Component.SMALLRYE_KAFKA.check(bean.getBeanClass());
        }
        MisplacedBeans.problem(bean).ifPresent(misplaced::add);
    }

    /** The server may lack the API of Reactive Messaging. */
    private static boolean isSmallRyeKafka(Annotation qualifier) {
        return qualifier.annotationType().getSimpleName().equals("Connector")
                && qualifier.toString().contains("smallrye-kafka");
    }

    /** A WAR may have servlets and resources, but no bean. */
    void checkModule(@Observes ProcessInjectionTarget<?> event) {
        Class<?> member = event.getAnnotatedType().getJavaClass();
        ClassLoader module = member.getClassLoader();
        if (module != null && checkedModules.add(module)) {
            MisplacedBeans.problemOfModule(member).ifPresent(misplaced::add);
        }
    }

    void check(@Observes AfterBeanDiscovery discovery) {
        Set<ClassLoader> modules = new HashSet<>(checkedModules);
        checkedModules.clear();
        Component.CDI.check(discovery.getClass());
        Component.APPLICATION.check(ModuleExtension.class);
        DeploymentReport report = DeploymentReport.of(discovery, ModuleExtension.class);
        Problems problems = report.problems();
        // Which beans and files are misplaced depends on the host.
        if (resources.isEmpty()) {
            reportMissingHost(report, modules);
        } else if (resources.size() > 1) {
            problems.add(
                    "Several modules host the outbox, or the application has outbox-jpa twice, with and without the classifier 'ear'. "
                            + EAR_SETUP);
        } else {
            misplaced.stream().sorted().forEach(problems::add);
            WarConfiguration.problem(ApplicationLoader.of(ModuleExtension.class))
                    .ifPresent(problems::add);
        }
    }

    /** Without a host there is no relay either, and the other checks may see neither the unit nor the configuration. */
    private static void reportMissingHost(DeploymentReport report, Set<ClassLoader> modules) {
        if (!LibertyDeployment.missingFeatures().isEmpty()) {
            // The server may have skipped the EJB jar. The relay's check names the features.
            report.problems().add(NO_HOST);
            return;
        }
        modules.removeIf(loader -> !Types.isVisible(ModuleExtension.class, loader));
        modules.add(ApplicationLoader.of(ModuleExtension.class));
        try {
            report.addRootCause(UnitDescriptors.missingInEar(modules).orElse(NO_HOST));
        } catch (OutboxConfigurationException unreadable) {
            report.problems().add(unreadable);
        }
    }

    /** Returns {@link #EAR_SETUP} with a leading space, or nothing outside an EAR. */
    static String earAdvice() {
        return Packaging.isInEar(ModuleExtension.class) ? " " + EAR_SETUP : "";
    }

    /** In a WAR, the outbox's own beans see all that the application's do. */
    public HostModule host(BeanManager manager, Instance<Object> own) {
        Bean<?> beans = moduleBeans;
        return new HostModule(
                () -> reference(manager, resources.values().iterator().next(), ModuleResources.class),
                beans == null
                        ? own
                        : reference(manager, beans, ModuleBeans.class).beans());
    }

    private static <T> T reference(BeanManager manager, Bean<?> bean, Class<T> type) {
        return type.cast(requireNonNull(manager.getReference(bean, type, manager.createCreationalContext(bean))));
    }
}
