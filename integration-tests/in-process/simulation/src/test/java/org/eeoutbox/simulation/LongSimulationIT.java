package org.eeoutbox.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.eeoutbox.simulation.host.Databases.Product;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LongSimulationIT {

    @ParameterizedTest
    @CsvSource({"H2, 138, 552", "POSTGRESQL, 690, 138", "MYSQL, 828, 138"})
    void consumingKeepsItsPromises(Product db, long from, int seeds) throws Exception {
        assertThat(SimulationIT.failures(db, from, seeds)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"H2, 12, 48", "POSTGRESQL, 60, 12", "MYSQL, 72, 12"})
    void aRunningConsumerMissesNothingDuringReleases(Product db, long from, int seeds) throws Exception {
        assertThat(SimulationIT.failuresOfReleases(db, from, seeds)).isEmpty();
    }
}
