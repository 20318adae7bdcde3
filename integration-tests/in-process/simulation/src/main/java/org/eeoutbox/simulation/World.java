package org.eeoutbox.simulation;

import org.eeoutbox.simulation.oracle.History;
import org.eeoutbox.simulation.oracle.Oracle;

/** What the actors of one run share. */
record World(
        long seed,
        Settings settings,
        Site site,
        History history,
        Tables tables,
        Calls calls,
        Service service,
        Conditions conditions) {

    static World of(long seed, Site site) {
        History history = new History();
        Tables tables = new Tables(site.source(), history);
        Service service = new Service(history);
        return new World(
                seed,
                Deployments.of(seed),
                site,
                history,
                tables,
                new Calls(seed, tables, service),
                service,
                new Conditions(history));
    }

    Oracle oracle() {
        return new Oracle(settings.rules(history.elapsed()), history, tables.effects());
    }
}
