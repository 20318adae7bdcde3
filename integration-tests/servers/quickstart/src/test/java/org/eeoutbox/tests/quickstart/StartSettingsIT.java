package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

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

    @Test
    void withoutASetOfDefaultsItWarnsOnce() throws IOException {
        assertThat(warningsWith(""))
                .singleElement()
                .asString()
                .contains("OUTBOX-116", "parking and timeouts", "outbox.defaults=1");
    }

    @Test
    void anExplicitFirstSetIsSilent() throws IOException {
        assertThat(warningsWith("outbox.defaults=1")).isEmpty();
    }

    @Test
    void anEmptyReferenceDeploysOnSet3() throws IOException {
        assertThat(warningsWith("outbox.defaults=3\noutbox.testing.database.password=a${}b"))
                .singleElement()
                .asString()
                .contains("OUTBOX-115", "a reference without a name");
    }

    @Test
    void aReferenceThatIsNotClosedDeploysOnSet4() throws IOException {
        assertThat(warningsWith("outbox.defaults=4\noutbox.source=${STAGE.orders"))
                .singleElement()
                .asString()
                .contains("OUTBOX-115", "closing '}'");
    }

    private List<String> warningsWith(String settings) throws IOException {
        War war = War.copy(GettingStarted.LOCAL_WAR, directory)
                .withResource(GettingStarted.CONFIG, "outbox.schema=create\n" + settings);
        int before = Files.readAllLines(server.log()).size();
        server.deploy(war.path());
        server.undeploy(war.path());
        return Files.readAllLines(server.log()).stream()
                .skip(before)
                .filter(line -> line.contains("WARNING") && line.contains("org.eeoutbox.config"))
                .toList();
    }
}
