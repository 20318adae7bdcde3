package org.eeoutbox.jpa.store;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What is stored beside a failure's error, if the tables have the columns: its stack trace, and the consumer that has failed. */
@NullMarked
public record Diagnosis(
        @Nullable String stackTrace, @Nullable String consumer) {

    static final Diagnosis NONE = new Diagnosis(null, null);
}
