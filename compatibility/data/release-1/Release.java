package org.eeoutbox.jpa.capture;

import java.nio.file.Path;
import javax.sql.DataSource;
import org.eeoutbox.jpa.store.Schema;

/** The first release has nothing beyond what {@link Recorder} stores. */
final class Release {

    private Release() {}

    static void recordMoreDatabases(Path directory) {}

    static void storeMore(Recorder recorder, DataSource database, Schema schema) {}
}
