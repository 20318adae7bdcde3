package org.eeoutbox.tests.tenants;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

/** Deploys one application for the tests of a class. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class Deployed {
    private final Server server;
    private final Setup setup;
    private Application app;

    Deployed(Server server, Style style, Setup.Option... options) {
        this.server = server;
        this.setup = Setup.of(style, options);
    }

    public Application app() {
        return app;
    }

    @BeforeAll
    void deploy() throws IOException {
        app = new Application(getClass().getSimpleName(), server, setup);
    }

    @AfterEach
    void restoreTheTenants() {
        app.call("reset", Map.of());
    }

    @AfterAll
    void undeploy() throws IOException {
        if (app != null) {
            app.undeploy();
        }
    }
}
