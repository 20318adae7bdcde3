package org.eeoutbox.testing.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.eeoutbox.internal.log.Log;

/**
 * Finds out whether a deployed bean uses Flyway or Liquibase, itself or through a plain class of the application. It reads the
 * class files, because the persistence units must know before any bean runs whether to generate tables.
 */
final class MigrationTools {
    private static final Pattern TOOL =
            Pattern.compile("org/flywaydb/core/|liquibase/(Liquibase|command/|integration/)");
    private static final Pattern OF_THE_OUTBOX = Pattern.compile("org\\.eeoutbox\\.(jpa|relay|internal|testing)\\..+");
    private static final Map<List<Class<?>>, Boolean> KNOWN = new ConcurrentHashMap<>();

    private MigrationTools() {}

    static boolean areUsedBy(Deployment deployment) {
        return arePresent() && KNOWN.computeIfAbsent(deployment.beans(), MigrationTools::search);
    }

    private static boolean arePresent() {
        return Deployment.load("org.flywaydb.core.Flyway").isPresent()
                || Deployment.load("liquibase.Liquibase").isPresent();
    }

    /** A project that has one of the tools may believe that its tests run on the migrated tables. */
    static void warnOfDerivedTables(String unit) {
        if (arePresent()) {
            Log.named("org.eeoutbox.testing")
                    .log(
                            System.Logger.Level.WARNING,
                            "OUTBOX-606 The tables of the unit ''{0}'' are derived from its entities, since no deployed bean uses Flyway"
                                    + " or Liquibase. To test on your migrations, deploy a bean that runs them at startup.",
                            unit);
        }
    }

    private static boolean search(List<Class<?>> beans) {
        return classFilesOf(beans).values().stream().anyMatch(MigrationTools::areNamedIn);
    }

    static boolean areNamedIn(String code) {
        return TOOL.matcher(code).find();
    }

    /** The class files of the beans, and of the application's plain classes that they use. */
    static Map<Class<?>, String> classFilesOf(List<Class<?>> beans) {
        Map<Class<?>, String> files = new LinkedHashMap<>();
        Deque<Class<?>> remaining = new ArrayDeque<>(beans);
        while (!remaining.isEmpty()) {
            Class<?> type = remaining.pop();
            if (!files.containsKey(type)
                    && !OF_THE_OUTBOX.matcher(type.getName()).matches()) {
                String classFile = read(type);
                files.put(type, classFile);
                remaining.addAll(helpersOf(type, classFile));
            }
        }
        return files;
    }

    /** The classes of the same organisation, such as {@code com.example}, that a class names. A bean counts only if it is deployed. */
    private static List<Class<?>> helpersOf(Class<?> type, String classFile) {
        String organisation = type.getPackageName().replaceFirst("^(\\w{2,3}\\.\\w+|\\w+).*", "$1");
        return Pattern.compile(Pattern.quote(organisation.replace('.', '/')) + "/[\\w/$]+")
                .matcher(classFile)
                .results()
                .map(name -> name.group().replace('/', '.'))
                .distinct()
                .filter(name -> !type.getName().startsWith(name + "$"))
                .<Class<?>>flatMap(name -> Deployment.load(name).stream())
                .filter(other -> other.isAssignableFrom(type) || !Deployment.isAnnotatedBean(other))
                .toList();
    }

    private static String read(Class<?> type) {
        try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return in == null ? "" : new String(in.readAllBytes(), ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + type, e);
        }
    }
}
