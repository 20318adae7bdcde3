package org.eeoutbox.testing.internal;

import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Knows Jakarta Data's repositories by name, since an application need not have that API. */
@NullMarked
final class Repositories {
    private Repositories() {}

    static boolean isRepository(Class<?> type) {
        return Stream.of(type.getAnnotations())
                .anyMatch(mark -> mark.annotationType().getName().equals("jakarta.data.repository.Repository"));
    }

    /** What Hibernate's processor has generated for a repository. It may be among the tests, where the kit does not scan. */
    static Optional<Class<?>> implementationOf(Class<?> type) {
        return isRepository(type)
                ? Deployment.load(type.getName().replace("$", "_$") + '_').filter(type::isAssignableFrom)
                : Optional.empty();
    }

    static UnsupportedOperationException missing(Class<?> repository) {
        return new UnsupportedOperationException(
                "The test kit has no implementation of the repository " + repository.getName()
                        + ". Mock it, or generate one: see docs/topics/jakarta-data.md in EE Outbox's manual.");
    }
}
