package org.eeoutbox.tests.servers;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.eeoutbox.lab.GlassFishDomain;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.Test;

class GlassFishIT extends DomainContract {
    @Override
    GlassFishDomain install() throws IOException {
        return GlassFishDomain.glassFish(directory);
    }

    @Test
    void theDefaultDatabaseFailsTheDeploymentWithTheFix() throws IOException {
        String unit = Files.readString(Path.of("src/main/resources/META-INF/persistence.xml"))
                .replaceAll(".*(jta-data-source|eclipselink).*", "");
        War war = new War(Files.copy(WAR, directory.resolve("derby.war")))
                .withResource("META-INF/persistence.xml", unit)
                .withResource("META-INF/microprofile-config.properties", "");

        assertThatThrownBy(() -> domain.run("deploy", war.path().toString()))
                .hasMessageContainingAll("does not support Apache Derby", "PostgreSQL", "<jta-data-source>");
    }
}
