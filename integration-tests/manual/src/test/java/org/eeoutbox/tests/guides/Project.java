package org.eeoutbox.tests.guides;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** The tutorial's project, with the changes that a reader of a guide makes. Each run compiles it below {@code target/projects}. */
final class Project {
    private static final String TUTORIAL = "examples/quickstart/src/main/";
    private static final String CONFIG = "META-INF/microprofile-config.properties";
    private static final String UNIT = "META-INF/persistence.xml";
    private static final Pattern PACKAGE = Pattern.compile("(?m)^package ([\\w.]+);");
    private static final Pattern TYPE = Pattern.compile("(?m)^(?:[@\\w].* )?(?:class|record|interface|enum) (\\w+)");

    /** What an IDE would add to a fragment. */
    private static final String HEADER = """
            package shop;
            import static java.math.BigDecimal.*; import static org.assertj.core.api.Assertions.assertThat;
            import jakarta.enterprise.context.*; import jakarta.enterprise.event.*; import jakarta.enterprise.inject.*;
            import jakarta.inject.*; import jakarta.json.*; import jakarta.persistence.*; import jakarta.transaction.*;
            import java.math.*; import java.nio.file.Path; import java.time.*; import java.util.*;
            import org.eclipse.microprofile.config.*; import org.eclipse.microprofile.reactive.messaging.*;
            import org.eeoutbox.*; import org.eeoutbox.spi.*; import org.eeoutbox.testing.junit.*; import org.junit.jupiter.api.Test;
            """;

    private static final JavaCompiler JAVAC = ToolProvider.getSystemJavaCompiler();

    /** Shared, since it keeps the jars open. */
    private static final StandardJavaFileManager FILES = JAVAC.getStandardFileManager(null, null, UTF_8);

    /** Without JSpecify, which a user's project lacks. */
    private static final List<Path> LIBRARIES = Stream.of(
                    System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(entry -> !entry.contains("jspecify"))
            .map(Path::of)
            .filter(Files::exists)
            .toList();

    private final Map<String, String> sources = new TreeMap<>();
    private final Map<String, String> tests = new TreeMap<>();
    private final StringBuilder config = new StringBuilder(Guide.read(TUTORIAL + "resources/" + CONFIG));

    Project() throws IOException {
        try (Stream<Path> files = Files.list(Guide.CHECKOUT.resolve(TUTORIAL + "java/shop"))) {
            for (Path file : files.toList()) {
                java(Files.readString(file));
            }
        }
    }

    /**
     * Adds a source file, or replaces the one of the same class. Each {@code %s} stands for the next fragment. A source without
     * a package gets {@code shop} and the usual imports.
     */
    Project java(String source, String... fragments) {
        add(sources, source, fragments);
        return this;
    }

    /** As {@link #java}, for the project's test sources. */
    Project test(String source, String... fragments) {
        add(tests, source, fragments);
        return this;
    }

    /** Appends to microprofile-config.properties. */
    Project properties(String lines) {
        config.append('\n').append(lines);
        return this;
    }

    Project edit(String type, String text, String replacement) {
        assertThat(sources.get(qualified(type))).contains(text);
        sources.compute(qualified(type), (name, source) -> source.replace(text, replacement));
        return this;
    }

    Project without(String... types) {
        for (String type : types) {
            assertThat(sources.remove(qualified(type))).as(type).isNotNull();
        }
        return this;
    }

    /** Starts the test kit on the main sources, and on any beans that it would not discover. */
    Application deploy(Class<?>... moreBeans) throws Exception {
        Path classes = build();
        return new Application(classes, loader(classes), moreBeans);
    }

    /** Runs the test sources with JUnit. A failure is thrown as the cause of an {@code AssertionError}. */
    Output runTests() throws IOException {
        Path classes = build();
        Path testClasses = compile(tests, classes.resolveSibling("test-classes"), List.of(classes));
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = loader(classes, testClasses);
                Output output = new Output()) {
            Thread.currentThread().setContextClassLoader(loader);
            LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request();
            tests.keySet().forEach(name -> request.selectors(DiscoverySelectors.selectClass(loader, name)));
            LauncherFactory.create().execute(request.build(), listener);
            TestExecutionSummary summary = listener.getSummary();
            if (!summary.getFailures().isEmpty()) {
                TestExecutionSummary.Failure first = summary.getFailures().get(0);
                throw new AssertionError(first.getTestIdentifier().getDisplayName(), first.getException());
            }
            assertThat(summary.getTestsSucceededCount()).isPositive().isEqualTo(summary.getTestsFoundCount());
            return output;
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
    }

    static String qualified(String type) {
        return type.contains(".") ? type : "shop." + type;
    }

    private static void add(Map<String, String> files, String frame, String... fragments) {
        String source = fragments.length == 0 ? frame : frame.formatted((Object[]) fragments);
        Matcher type = TYPE.matcher(source);
        assertThat(type.find()).as("a class in %s", source).isTrue();
        Matcher inPackage = PACKAGE.matcher(source);
        if (inPackage.find()) {
            files.put(inPackage.group(1) + "." + type.group(1), source);
        } else {
            files.put(qualified(type.group(1)), HEADER + source);
        }
    }

    private Path build() throws IOException {
        Path root = Files.createTempDirectory(Files.createDirectories(Path.of("target/projects")), "shop");
        Path classes = compile(sources, root.resolve("classes"), List.of());
        write(classes.resolve(CONFIG), config.toString());
        write(classes.resolve(UNIT), Guide.read(TUTORIAL + "resources/" + UNIT));
        return classes;
    }

    private static Path compile(Map<String, String> sources, Path classes, List<Path> dependencies) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Map.Entry<String, String> source : sources.entrySet()) {
            Path file = classes.resolveSibling("src").resolve(source.getKey().replace('.', '/') + ".java");
            files.add(write(file, source.getValue()));
        }
        FILES.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(Files.createDirectories(classes)));
        FILES.setLocationFromPaths(
                StandardLocation.CLASS_PATH,
                Stream.concat(dependencies.stream(), LIBRARIES.stream()).toList());
        StringWriter errors = new StringWriter();
        boolean compiled = JAVAC.getTask(
                        errors,
                        FILES,
                        null,
                        List.of("-proc:none", "-g"),
                        null,
                        FILES.getJavaFileObjectsFromPaths(files))
                .call();
        assertThat(compiled).withFailMessage(errors::toString).isTrue();
        return classes;
    }

    private static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private static URLClassLoader loader(Path... folders) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Path folder : folders) {
            urls.add(folder.toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), Project.class.getClassLoader());
    }
}
