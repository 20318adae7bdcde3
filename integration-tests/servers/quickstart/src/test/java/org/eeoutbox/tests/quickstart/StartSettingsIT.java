package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the start reports about the settings on Payara, which expands references differently from SmallRye Config. */
class StartSettingsIT {
    @AutoClose
    private static PayaraMicro server;

    @TempDir
    Path directory;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) {
        server = PayaraMicro.builder().quickStart().directory(home).autodeploy().start();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "outbox.defaults=5"})
    void theDefaultsDeployWithoutAWarning(String settings) throws IOException {
        assertThat(logOfStart(settings, true).lines())
                .anyMatch(line -> line.contains("OUTBOX-395"))
                .noneMatch(line -> line.contains("WARNING") && line.contains("org.eeoutbox.config"));
    }

    @Test
    void anEmptyReferenceFailsTheStart() throws IOException {
        assertThat(logOfStart("outbox.testing.database.password=a${}b", false)).contains("a reference without a name");
    }

    @Test
    void aReferenceThatIsNotClosedFailsTheStart() throws IOException {
        assertThat(logOfStart("outbox.source=${STAGE.orders", false)).contains("closing '}'");
    }

    private String logOfStart(String settings, boolean succeeds) throws IOException {
        War war = War.copy(GettingStarted.LOCAL_WAR, directory)
                .withResource(GettingStarted.CONFIG, "outbox.schema=create\n" + settings);
        int before = server.logText().length();
        boolean deployed = server.tryDeploy(war.path());
        server.undeploy(war.path());
        String log = server.logText().substring(before);
        assertThat(deployed).as("deployed, with the log%n%s", log).isEqualTo(succeeds);
        return log;
    }
}
