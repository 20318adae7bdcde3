package org.eeoutbox.jpa.dialect;

import org.jspecify.annotations.NullMarked;

/** A problem that a check has found, and its fix. */
@NullMarked
public record Finding(Severity severity, String problem, String fix) {

    /** How much a finding matters. */
    public enum Severity {
        /** Something does not work, or a guarantee does not hold. */
        ERROR,
        /** Something is slow or at risk. */
        WARNING,
        /** The check, or a part of it, could not be made. */
        SKIPPED,
        /** A default of the server is worth changing. Unlike a warning, it does not fail the run. */
        ADVICE
    }

    public static Finding error(String problem, String fix) {
        return new Finding(Severity.ERROR, problem, fix);
    }

    public static Finding warning(String problem, String fix) {
        return new Finding(Severity.WARNING, problem, fix);
    }

    public static Finding skipped(String problem, String fix) {
        return new Finding(Severity.SKIPPED, problem, fix);
    }
}
