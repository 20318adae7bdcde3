package org.eeoutbox.testing.junit;

import jakarta.transaction.RollbackException;
import jakarta.validation.ConstraintViolationException;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds and describes what is behind a consumer's failure. */
final class RootCause {
    /** A chain of causes may be circular. */
    private static final int MAX_LENGTH = 100;

    private RootCause() {}

    /** The failure and its causes, from the outside in. */
    static Stream<Throwable> chain(Throwable failure) {
        Stream.Builder<Throwable> chain = Stream.builder();
        Throwable each = failure;
        for (int length = 0; each != null && length < MAX_LENGTH; length++) {
            chain.add(each);
            each = next(each);
        }
        return chain.build();
    }

    /** Narayana attaches a database's refusal to commit as a suppressed exception. */
    private static @Nullable Throwable next(Throwable failure) {
        return failure instanceof RollbackException && failure.getCause() == null && failure.getSuppressed().length > 0
                ? failure.getSuppressed()[0]
                : failure.getCause();
    }

    /** The lines that end a message. There are none if the failure is its own root cause and lists no violations. */
    static String describe(Throwable failure) {
        String root = chain(failure)
                .skip(1)
                .reduce((outer, inner) -> inner)
                .map(last -> "\nRoot cause: " + last)
                .orElse("");
        return root
                + chain(failure)
                        .filter(each ->
                                each.getClass().getName().equals("jakarta.validation.ConstraintViolationException"))
                        .findFirst()
                        .map(Violations::describe)
                        .orElse("");
    }

    /** A class of its own, since an application without constraints need not have the API. */
    private static final class Violations {
        static String describe(Throwable failure) {
            return Stream.ofNullable(((ConstraintViolationException) failure).getConstraintViolations())
                    .flatMap(Set::stream)
                    .map(each -> "\nViolated: " + each.getRootBeanClass().getSimpleName()
                            + (each.getPropertyPath().toString().isEmpty() ? "" : "." + each.getPropertyPath()) + ": "
                            + each.getMessage())
                    .sorted()
                    .collect(Collectors.joining());
        }
    }
}
