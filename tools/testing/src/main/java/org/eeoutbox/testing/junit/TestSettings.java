package org.eeoutbox.testing.junit;

import static org.junit.platform.commons.support.AnnotationSupport.findAnnotation;

import java.lang.annotation.Annotation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.reflect.EventClasses;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/**
 * The configuration and the database that the annotations of a test and of its enclosing tests select. A class's own
 * annotation replaces those of its supertypes, apart from their database.
 */
record TestSettings(Map<String, String> config, @Nullable Class<? extends TestDatabase> database) {

    /** The enclosing tests come first. */
    static TestSettings of(List<Class<?>> tests) {
        Map<String, String> config = new HashMap<>();
        Class<? extends TestDatabase> database = null;
        for (Class<?> test : tests) {
            OutboxTest own = findAnnotation(test, OutboxTest.class).orElse(null);
            if (own == null) {
                continue;
            }
            OutboxTest choice = nearestWithDatabase(test).orElse(own);
            Map<String, String> login = parse(choice.config());
            login.keySet().removeIf(key -> !key.contains("outbox.testing.database."));
            config.putAll(login);
            config.putAll(parse(own.config()));
            if (choice.database() != TestDatabase.class) {
                database = choice.database();
            }
        }
        return new TestSettings(config, database);
    }

    private static Optional<OutboxTest> nearestWithDatabase(Class<?> test) {
        return EventClasses.hierarchy(test).stream()
                .flatMap(type -> declaredOn(type, new HashSet<>()))
                .filter(TestSettings::namesDatabase)
                .findFirst();
    }

    /** A type's own annotation comes before those that its other annotations bring. */
    private static Stream<OutboxTest> declaredOn(Class<?> type, Set<Class<?>> visited) {
        return Stream.concat(
                Stream.ofNullable(type.getDeclaredAnnotation(OutboxTest.class)),
                Stream.of(type.getDeclaredAnnotations())
                        .map(Annotation::annotationType)
                        .filter(visited::add)
                        .flatMap(each -> declaredOn(each, visited)));
    }

    private static boolean namesDatabase(OutboxTest test) {
        return test.database() != TestDatabase.class
                || Stream.of(test.config()).anyMatch(entry -> entry.contains(Setting.TESTING_DATABASE_URL.key()));
    }

    static Map<String, String> parse(String... entries) {
        Map<String, String> config = new HashMap<>();
        for (String entry : entries) {
            String[] parts = entry.split("=", 2);
            if (parts.length < 2 || parts[0].isBlank()) {
                throw new ExtensionConfigurationException(
                        "@OutboxTest has the config entry '" + entry + "'. Write it as key=value.");
            }
            config.put(parts[0].strip(), parts[1].strip());
        }
        return config;
    }
}
