package org.eeoutbox.faults;

import java.nio.file.Path;
import java.util.Optional;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.Wars;

/**
 * What the servers run.
 *
 * @param war the application
 * @param adapter the resource adapter that follows the database's log; empty if the relays look at the tables
 */
record Application(Path war, Optional<Path> adapter) {

    static Application polling(Path war) {
        return new Application(war, Optional.empty());
    }

    /** With one module more. */
    static Application followingTheLog(Path war, Path adapter, Path directory) {
        Path module = Classpath.jar("org.eeoutbox.ra.relay.LogListener");
        return new Application(Wars.with(war, module, directory.resolve("wars")), Optional.of(adapter));
    }
}
