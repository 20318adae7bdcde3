package org.eeoutbox.tests.servers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PayaraMicro7IT extends ServerContract {
    @AutoClose
    private PayaraMicro server;

    @Override
    URI start(Map<String, String> systemProperties) throws IOException {
        PayaraMicroBuilder builder = PayaraMicro.builder()
                .quickStart()
                .directory(directory)
                .library(backends.driver())
                .jdbcResource(backends.dataSource());
        systemProperties.forEach(builder::systemProperty);
        server = builder.deploy(WAR, "/bank").start();
        server.awaitReady(server.uri().resolve("bank/api/payments"), Backends.TIMEOUT);
        return server.uri();
    }

    @Test
    void theServerIsVersion7() {
        assertThat(log()).content().containsPattern("Payara Micro +7\\.");
    }

    @Override
    Path log() {
        return server.log();
    }
}
