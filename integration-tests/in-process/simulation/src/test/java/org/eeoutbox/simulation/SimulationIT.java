package org.eeoutbox.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eeoutbox.simulation.host.Databases.Product;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
@Tag("guard")
class SimulationIT {

    private static final int RELEASE_SEEDS = 4 * Deployments.SEEDS_EACH;

    @Test
    void consumingKeepsItsPromisesOnH2() throws Exception {
        assertThat(failures(Product.H2, 0, Deployments.DEFAULT_SEEDS)).isEmpty();
    }

    @Test
    void aRunningConsumerMissesNothingDuringReleases() throws Exception {
        assertThat(failuresOfReleases(Product.H2, 0, RELEASE_SEEDS)).isEmpty();
    }

    static List<String> failuresOfReleases(Product db, long from, int seeds) throws Exception {
        Simulation simulation = new Simulation();
        simulation.releases = true;
        return run(simulation, db, from, seeds);
    }

    static List<String> failures(Product db, long from, int seeds) throws Exception {
        Simulation simulation = new Simulation();
        List<String> reports = run(simulation, db, from, seeds);
        System.out.println("Outcomes that no seed has reached: " + simulation.unreached());
        return reports;
    }

    private static List<String> run(Simulation simulation, Product db, long from, int seeds) throws Exception {
        simulation.db = db;
        simulation.from = from;
        simulation.seeds = seeds;
        List<String> reports = new CopyOnWriteArrayList<>();
        assertThat(simulation.run(reports::add)).isEqualTo(seeds);
        return reports;
    }
}
