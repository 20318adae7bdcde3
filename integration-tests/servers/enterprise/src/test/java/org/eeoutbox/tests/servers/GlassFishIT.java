package org.eeoutbox.tests.servers;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.eeoutbox.lab.GlassFishEmbedded;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class GlassFishIT extends ServerContract {
    @AutoClose
    private GlassFishEmbedded.Running server;

    @Override
    URI start(Map<String, String> systemProperties) throws IOException {
        GlassFishEmbedded glassFish =
                GlassFishEmbedded.in(directory).library(backends.driver()).jdbcResource(backends.dataSource());
        systemProperties.forEach(glassFish::systemProperty);
        server = glassFish.deploy(WAR).start();
        return server.uri();
    }

    @Override
    Path log() {
        return server.log();
    }

    @Test
    void theDefaultDatabaseFailsTheDeploymentWithTheFix() throws IOException {
        String unit = Files.readString(Path.of("src/main/resources/META-INF/persistence.xml"))
                .replaceAll(".*(jta-data-source|eclipselink).*", "");
        War war = new War(Files.copy(WAR, directory.resolve("derby.war")))
                .withResource("META-INF/persistence.xml", unit)
                .withResource("META-INF/microprofile-config.properties", "");

        assertThatThrownBy(() -> server.run("deploy", war.path().toString()))
                .hasMessageContainingAll("does not support Apache Derby", "PostgreSQL", "<jta-data-source>");
    }
}
