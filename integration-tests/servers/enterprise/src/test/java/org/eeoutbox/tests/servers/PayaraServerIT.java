package org.eeoutbox.tests.servers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.GlassFishDomain;
import org.eeoutbox.lab.Loopback;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PayaraServerIT extends ServerContract {
    @AutoClose
    private AppServer server;

    @Override
    URI start(Map<String, String> systemProperties) throws IOException {
        GlassFishDomain domain = GlassFishDomain.payaraServer(directory)
                .library(backends.driver())
                .jdbcResource(backends.dataSource());
        systemProperties.forEach(domain::systemProperty);
        server = domain.deploy(WAR).start();
        return server.uri();
    }

    @Override
    Path log() {
        return server.log();
    }

    @Test
    void theServerListensOnLoopbackOnly() throws IOException {
        assertThat(Loopback.exposedPorts()).isEmpty();
    }
}
