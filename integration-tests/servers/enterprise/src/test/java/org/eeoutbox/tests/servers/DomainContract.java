package org.eeoutbox.tests.servers;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.GlassFishDomain;
import org.junit.jupiter.api.AutoClose;

/** The contract on a server that asadmin manages. */
abstract class DomainContract extends ServerContract {
    GlassFishDomain domain;

    @AutoClose
    private AppServer server;

    abstract GlassFishDomain install() throws IOException;

    @Override
    URI start(Map<String, String> systemProperties) throws IOException {
        domain = install().library(backends.driver()).jdbcResource(backends.dataSource());
        systemProperties.forEach(domain::systemProperty);
        server = domain.deploy(WAR).start();
        return server.uri();
    }

    @Override
    Path log() {
        return server.log();
    }
}
