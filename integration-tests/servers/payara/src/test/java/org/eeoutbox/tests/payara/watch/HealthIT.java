package org.eeoutbox.tests.payara.watch;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import org.eeoutbox.lab.Loopback;
import org.eeoutbox.tests.Page;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** An application without a REST resource, whose health Payara would not ask for by itself. */
@ArquillianTest
@RunAsClient
class HealthIT {

    @ArquillianResource
    URL application;

    /** All that the application has of its own. */
    @WebServlet("/any")
    public static class AnyServlet extends HttpServlet {
        private static final long serialVersionUID = 1L;
    }

    @Deployment(testable = false)
    static WebArchive war() {
        return new TestWar()
                .outbox()
                .classes(AnyServlet.class)
                .unit(Server.current().dataSource())
                .config("outbox.schema", "create")
                .config("outbox.relay", "off")
                .build();
    }

    @Test
    void theServerListensOnLoopbackOnly() throws IOException {
        assertThat(Loopback.exposedPorts()).isEmpty();
    }

    @Test
    void theChecksAreThere() throws MalformedURLException {
        assertThat(Page.read(URI.create(application.toString()).resolve("/").toURL(), "health"))
                .contains("outbox-relay", "outbox-tables");
    }
}
