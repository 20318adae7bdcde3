package org.eeoutbox.tests.discovery;

import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** The standard property, and no configuration of the outbox at all. */
@ArquillianTest
class StandardGenerationIT extends GeneratedTables {

    @Deployment
    static WebArchive war() {
        return application(Map.of("jakarta.persistence.schema-generation.database.action", "drop-and-create"))
                .classes(Thing.class)
                .build();
    }
}
