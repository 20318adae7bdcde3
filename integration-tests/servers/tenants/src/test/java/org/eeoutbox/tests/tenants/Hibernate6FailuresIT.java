package org.eeoutbox.tests.tenants;

import java.io.IOException;
import java.nio.file.Path;
import org.eeoutbox.lab.WildFly;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** On WildFly. */
class Hibernate6FailuresIT extends TenantFailures {

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
        server = Server.wildFly(WildFly.in(directory));
    }
}
