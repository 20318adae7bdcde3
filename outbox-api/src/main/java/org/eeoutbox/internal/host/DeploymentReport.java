package org.eeoutbox.internal.host;

import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.interceptor.Interceptor;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.Problems;
import org.eeoutbox.internal.log.Log;
import org.jspecify.annotations.Nullable;

/**
 * Collects the problems of one deployment from capture, the inbox and the relay, and reports them together. Thread-safe.
 *
 * <p>Some checks use beans, and so run only when the application starts. Each of them registers a <em>preview</em>, which runs the
 * same check without beans where that is possible. Whichever check fails first, the report also has what the previews find.
 */
public final class DeploymentReport {

    /** The priority of the observers that call {@link #failDiscovery}, after those that add problems. */
    public static final int AFTER_THE_CHECKS = Interceptor.Priority.LIBRARY_AFTER;

    /** All extensions get the same event object. The WARs of an EAR may share this class, but not their extensions' loader. */
    private static final Map<AfterBeanDiscovery, Map<ClassLoader, DeploymentReport>> UNREPORTED = new WeakHashMap<>();

    private final Class<?> owner;
    private final Problems problems = new Problems();
    private final List<Runnable> previews = new CopyOnWriteArrayList<>();
    private final Map<Class<?>, Supplier<?>> offered = new ConcurrentHashMap<>();
    private volatile @Nullable String rootCause;

    /** The owner is a class of the outbox, by which the application's class loader is found. */
    public DeploymentReport(Class<?> owner) {
        this.owner = owner;
    }

    /** Returns the report that a portable extension shares with the other extensions of its outbox. */
    public static synchronized DeploymentReport of(AfterBeanDiscovery discovery, Class<?> extension) {
        return UNREPORTED
                .computeIfAbsent(discovery, any -> new HashMap<>())
                .computeIfAbsent(extension.getClassLoader(), any -> new DeploymentReport(extension));
    }

    /**
     * Fails the deployment if an extension has added a problem. This cannot wait for CDI's validation, whose errors, and those of
     * Reactive Messaging, would hide their cause.
     */
    public static void failDiscovery(AfterBeanDiscovery discovery, BeanManager beans) {
        for (DeploymentReport report : remove(discovery)) {
            try {
                report.throwIfAny();
            } catch (OutboxConfigurationException e) {
                // Weld copies the stack trace into the deployer's message.
                e.setStackTrace(new StackTraceElement[0]);
                discovery.addDefinitionError(e);
                LibertyDeployment.releaseEjbs(beans);
            }
        }
    }

    private static synchronized Collection<DeploymentReport> remove(AfterBeanDiscovery discovery) {
        Map<ClassLoader, DeploymentReport> reports = UNREPORTED.remove(discovery);
        return reports == null ? List.of() : reports.values();
    }

    /** The problems so far, to which checks add theirs. */
    public Problems problems() {
        return problems;
    }

    /** Adds a problem that makes other checks fail or mislead, and is therefore reported alone. */
    public void addRootCause(String message) {
        rootCause = message;
        problems.add(message);
    }

    /** Registers the preview of a later check. It must change nothing, and what it logs is dropped. */
    public void addPreview(Runnable check) {
        previews.add(check);
    }

    /** Offers another module's previews what the later checks get as a bean. */
    public <T> void offer(Class<T> type, Supplier<T> instance) {
        offered.put(type, instance);
    }

    /** Returns what a module has {@linkplain #offer offered}; empty if the application lacks that module. */
    public <T> Optional<T> find(Class<T> type) {
        return Optional.ofNullable(offered.get(type)).map(instance -> type.cast(instance.get()));
    }

    /** Runs a check that comes after the discovery. If it fails, this throws the whole report. */
    public void require(Runnable check) {
        problems.attempt(check);
        throwIfAny();
    }

    /** Throws the whole report if a check has failed. A preview alone fails nothing here, since extensions may still add beans. */
    public void throwIfAny() {
        String alone = rootCause;
        if (alone != null) {
            throw new OutboxConfigurationException(alone);
        }
        if (!problems.isEmpty()) {
            runPreviews();
            problems.throwIfAny();
        }
    }

    /**
     * Throws the whole report if a check or a preview fails. All beans must be known. After a failure the previews run again, since
     * they keep back uncertain findings while there is no other problem.
     */
    public void previewAndThrowIfAny() {
        runPreviews();
        throwIfAny();
    }

    private void runPreviews() {
        // JSON-B must find the provider that the application will use.
        Threads.withLoader(ApplicationLoader.of(owner), () -> {
            previews.forEach(this::preview);
            return true;
        });
    }

    private void preview(Runnable check) {
        try {
            problems.attempt(() -> Log.muted(check));
        } catch (RuntimeException | LinkageError | ServiceConfigurationError e) {
            Log.named("org.eeoutbox.config").log(System.Logger.Level.DEBUG, "A check has to wait for the start.", e);
        }
    }
}
