package org.eeoutbox.tests.discovery;

import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** The providers' own properties: Hibernate validates before the outbox starts, and EclipseLink may drop after. */
@ArquillianTest
class ProviderGenerationIT extends GeneratedTables {

    @Deployment
    static WebArchive war() {
        return application(Map.of(
                        "hibernate.hbm2ddl.auto", "validate", "eclipselink.ddl-generation", "drop-and-create-tables"))
                .config("outbox.schema", "create")
                .build();
    }
}
