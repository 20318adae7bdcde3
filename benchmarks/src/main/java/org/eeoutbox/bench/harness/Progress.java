package org.eeoutbox.bench.harness;

import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.NullMarked;

/** Reports a run's progress on standard error, which leaves standard output to the tables. */
@NullMarked
public final class Progress {

    private Progress() {}

    public static void say(String step) {
        System.err.println(LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.SECONDS) + " " + step + " ...");
    }
}
