package org.eeoutbox.testing.junit;

import static org.eeoutbox.internal.testing.ExpectedFailures.chain;

import jakarta.validation.ConstraintViolationException;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds and describes what is behind a consumer's failure. */
final class RootCause {

    private RootCause() {}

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
