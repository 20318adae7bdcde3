package org.eeoutbox.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.eeoutbox.lab.Loopback;
import org.eeoutbox.lab.Ports;
import org.eeoutbox.lab.brokers.BrokerKind;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Both services are killed with SIGKILL while they capture, publish and consume, again and again. */
class KillIT {

    private static final int KILLS = 5;

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource(Relay.class)
    void killsOfBothServicesLoseInvertAndRepeatNothing(Relay relay) throws Exception {
        Servers.Archives archives = new Servers.Archives(
                Path.of(System.getProperty("outbox.demo.war")),
                Path.of(System.getProperty("outbox.demo.billing-war")),
                Path.of(System.getProperty("outbox.demo.adapter")));
        try (Servers servers = new Servers(
                directory, archives, Ports.choose(0), Database.POSTGRESQL, relay, Progress.toStandardError())) {
            servers.start(BrokerKind.KAFKA);
            Verdict verdict =
                    new Round(servers, new Round.Load("customer-", 3_000, 0, KILLS), Progress.toStandardError()).run();
            assertThat(Loopback.exposedPorts()).isEmpty();
            assertThat(verdict.good()).as(verdict.line()).isTrue();
            assertThat(verdict.placed()).isEqualTo(3_000);
            assertThat(verdict.effects()).isEqualTo(3_000);
            assertThat(verdict.effectDuplicates()).isZero();
        }
    }
}
