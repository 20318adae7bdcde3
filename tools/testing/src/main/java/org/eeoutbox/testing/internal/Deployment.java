package org.eeoutbox.testing.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.classgraph.ClassGraph;
import io.github.classgraph.ClassInfo;
import io.github.classgraph.ScanResult;
import jakarta.decorator.Decorator;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.NormalScope;
import jakarta.enterprise.inject.Stereotype;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.interceptor.Interceptor;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.net.URI;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;
import org.eeoutbox.internal.reflect.Types;
import org.eeoutbox.jpa.wiring.UnitDescriptors;

/**
 * The classes of the application under test, and those among them that CDI discovers.
 *
 * @param injected the beans that {@link InjectedComponents} has added
 */
public record Deployment(List<Class<?>> classes, List<Class<?>> beans, Set<Class<?>> injected) {
    private static final String BEANS_XML = "META-INF/beans.xml";
    private static final Pattern DISCOVER_ALL = Pattern.compile("bean-discovery-mode\\s*=\\s*[\"']all");

    /** The container itself, Reactive Messaging, and the parts of the outbox that run in the background. */
    private static final String[] NOT_DEPLOYED = {
        "io.smallrye",
        "org.jboss.weld",
        "com.arjuna",
        "org.eeoutbox.testing",
        "org.eeoutbox.ra",
        "org.eeoutbox.relay.delivery",
        "org.eeoutbox.relay.ejb",
        "org.eeoutbox.relay.health",
        "org.eeoutbox.relay.metrics"
    };

    private static final Map<File, Deployment> SCANNED = new ConcurrentHashMap<>();

    public Deployment(List<Class<?>> classes, List<Class<?>> beans) {
        this(classes, beans, Set.of());
    }

    /** Every class directory but the test's own, and every jar with a beans.xml or a persistence.xml. */
    public static Deployment of(Class<?> test) {
        return SCANNED.computeIfAbsent(archiveOf(test), Deployment::scan);
    }

    private static File archiveOf(Class<?> type) {
        return new File(URI.create(
                type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    /** Adds and removes classes, each with its nested classes. */
    public Deployment change(List<Class<?>> added, List<Class<?>> removed) {
        Set<Class<?>> gone = removed.stream().flatMap(Deployment::withNested).collect(Collectors.toSet());
        List<Class<?>> more = added.stream().flatMap(Deployment::withNested).toList();
        Stream<Class<?>> moreBeans = more.stream().filter(type -> added.contains(type) || isAnnotatedBean(type));
        return new Deployment(
                Stream.concat(classes.stream(), more.stream())
                        .filter(type -> !gone.contains(type))
                        .toList(),
                Stream.concat(beans.stream(), moreBeans)
                        .filter(type -> !gone.contains(type))
                        .toList());
    }

    private static Stream<Class<?>> withNested(Class<?> type) {
        return Stream.concat(
                Stream.of(type), Arrays.stream(type.getDeclaredClasses()).flatMap(Deployment::withNested));
    }

    private static Deployment scan(File tests) {
        List<File> archives = new ClassGraph()
                .getClasspathFiles().stream()
                        .filter(file -> !isSame(file, tests) && isApplication(file))
                        .toList();
        try (ScanResult scan = new ClassGraph()
                .overrideClasspath(archives)
                .rejectPackages(NOT_DEPLOYED)
                .rejectClasses(generatedForServers())
                .enableAnnotationInfo()
                .ignoreClassVisibility()
                .scan()) {
            Set<File> explicit = new HashSet<>();
            for (var descriptor : scan.getResourcesWithPath(BEANS_XML)) {
                if (DISCOVER_ALL.matcher(descriptor.getContentAsString()).find()) {
                    explicit.add(descriptor.getClasspathElementFile());
                }
            }
            // Maven leaves a WAR's beans.xml off the class path.
            java.nio.file.Path web = java.nio.file.Path.of("src/main/webapp/WEB-INF/beans.xml");
            if (Files.exists(web)
                    && DISCOVER_ALL
                            .matcher(new String(Files.readAllBytes(web), UTF_8))
                            .find()) {
                archives.stream().filter(File::isDirectory).findFirst().ifPresent(explicit::add);
            }
            List<Class<?>> classes = new ArrayList<>();
            Set<Class<?>> beans = new LinkedHashSet<>();
            for (ClassInfo info : scan.getAllClasses()) {
                boolean all = explicit.contains(info.getClasspathElementFile());
                if ((all || !info.getAnnotationInfo().isEmpty()) && !info.hasAnnotation(Connector.class)) {
                    load(info.getName()).ifPresent(type -> {
                        classes.add(type);
                        if (all || isAnnotatedBean(type)) {
                            beans.add(type);
                        }
                        Repositories.implementationOf(type).ifPresent(beans::add);
                    });
                }
            }
            return new Deployment(List.copyOf(classes), List.copyOf(beans));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Of what outbox-starter-ear generates, a test needs only the EntityManager, and only without the WAR variant's. */
    private static String[] generatedForServers() {
        boolean forWars = load("org.eeoutbox.jpa.wiring.WarResources").isPresent();
        return Stream.of("OutboxRelay", "OutboxBeans", "OutboxResources")
                .filter(name -> forWars || !name.equals("OutboxResources"))
                .map("org.eeoutbox.generated."::concat)
                .toArray(String[]::new);
    }

    private static boolean isSame(File one, File other) {
        try {
            return Files.isSameFile(one.toPath(), other.toPath());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isApplication(File archive) {
        if (archive.isDirectory()) {
            return true;
        }
        try (ZipFile jar = new ZipFile(archive)) {
            return jar.getEntry(BEANS_XML) != null || jar.getEntry(UnitDescriptors.FILE) != null;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + archive, e);
        }
    }

    /** A server also discovers annotated beans in a jar that has neither a beans.xml nor an extension. */
    static boolean isBeanOfImplicitArchive(Class<?> type) {
        if (!isAnnotatedBean(type) || Stream.of(NOT_DEPLOYED).anyMatch(type.getName()::startsWith)) {
            return false;
        }
        File archive = archiveOf(type);
        if (isApplication(archive)) {
            return false;
        }
        try (ZipFile jar = new ZipFile(archive)) {
            return jar.getEntry("META-INF/services/" + Extension.class.getName()) == null;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + archive, e);
        }
    }

    /** Like a server, skips a class whose optional dependency is absent. */
    static Optional<Class<?>> load(String name) {
        return Types.find(name, Thread.currentThread().getContextClassLoader());
    }

    static boolean isAnnotatedBean(Class<?> type) {
        return SessionBeans.isSessionBean(type)
                || Stream.of(Dependent.class, Interceptor.class, Decorator.class)
                        .anyMatch(type::isAnnotationPresent)
                || Arrays.stream(type.getAnnotations())
                        .map(Annotation::annotationType)
                        .anyMatch(marker -> marker.isAnnotationPresent(NormalScope.class)
                                || marker.isAnnotationPresent(Stereotype.class));
    }
}
