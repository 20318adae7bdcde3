package org.eeoutbox.tests.serverdefaults;

import java.io.IOException;
import java.nio.file.Path;
import org.eeoutbox.lab.WildFly;
import org.jspecify.annotations.NullMarked;

/** Lock modes, events and JDBC batching on WildFly Preview, which has Hibernate 7. */
@NullMarked
class Hibernate7BatchedIncrementsIT extends BatchedIncrementsIT {
    @Override
    WildFly install(Path directory) throws IOException {
        return WildFly.previewIn(directory);
    }
}
