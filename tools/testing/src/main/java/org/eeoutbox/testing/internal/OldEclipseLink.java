package org.eeoutbox.testing.internal;

import org.eclipse.persistence.Version;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.log.Causes;
import org.jspecify.annotations.NullMarked;

/**
 * Explains how an EE 11 application fails on the kit's EclipseLink, which is that of EE 10. It waits for a failure, since an
 * application that uses nothing new works.
 */
@NullMarked
public final class OldEclipseLink {
    private OldEclipseLink() {}

    /** Throws the advice if a newer EclipseLink may cure the failure. */
    public static void explain(Throwable failure) {
        if (Causes.of(failure).anyMatch(OldEclipseLink::isUnknownFeature)
                && Version.getVersion().startsWith("4.")
                && Deployment.load("jakarta.persistence.FindOption").isPresent()) {
            throw new OutboxConfigurationException(
                    "The application has Jakarta Persistence 3.2, which the test kit's EclipseLink 4 does not implement."
                            + " Add org.eclipse.persistence:org.eclipse.persistence.jpa:5.0.2 as a test dependency.",
                    failure);
        }
    }

    /** A method that it lacks, or a mapping or query that it rejects. By name, since version 5 has moved the exceptions. */
    private static boolean isUnknownFeature(Throwable cause) {
        return cause instanceof AbstractMethodError
                ? String.valueOf(cause.getMessage()).matches("(?s).*org[./]eclipse[./]persistence.*")
                : cause.getClass()
                        .getName()
                        .matches("org\\.eclipse\\.persistence\\..*\\.(Integrity|Validation|JPQL)Exception");
    }
}
