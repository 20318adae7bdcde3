package org.eeoutbox.bench.suite.ordinary;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.eeoutbox.bench.harness.CpuTimes;
import org.eeoutbox.bench.harness.Progress;
import org.eeoutbox.bench.harness.Rounds;
import org.eeoutbox.bench.harness.Spread;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.lab.AppServer;
import org.jspecify.annotations.NullMarked;

/** The measurements of {@code bin/bench ordinary} on one server. */
@NullMarked
final class OrdinaryRounds {

    private static final int RATE = 20;
    private static final int WARM_UP_RATE = 250;
    private static final int COUNTS = 7;

    private static final String BY_HAND = "by-hand";
    private static final String RETRYING = "retrying";
    private static final String PARKING = "parking";

    private static final String THREAD = "thread, µs";
    private static final String SERVER = "server, µs";
    private static final String DATABASE = "database, µs";

    /** One kind of transaction in one deployment. */
    private record Case(OrdinaryApplication application, String kind) {

        int events() {
            return kind.equals(BY_HAND) ? 0 : 1;
        }

        String row() {
            return application.label() + ", "
                    + switch (kind) {
                        case BY_HAND -> "`em.persist` by hand";
                        case PARKING -> "`on-failure=park`";
                        default -> application.hasRelay() ? "default" : "one ordered event";
                    };
        }
    }

    private final AppServer server;
    private final List<OrdinaryApplication> applications;
    private final List<Case> cases = new ArrayList<>();
    private final Table trips;
    private final Table capture;
    private final Table delivery;
    private final Table ratios;
    private final Table profile;

    /** Today's applications come first. */
    OrdinaryRounds(String name, AppServer server, List<OrdinaryApplication> applications) {
        this.server = server;
        this.applications = applications;
        trips = new Table(name + ": round trips", "what");
        capture = new Table(name + ": CPU per transaction at 20 a second, with the relay off", "transaction");
        delivery = new Table(name + ": CPU per event at 20 a second, from fire to settlement", "channel");
        ratios = new Table(name + ": ratios of CPU time", "ratio");
        profile = new Table(name + ": execution time in pg_stat_statements, µs/event of both channels", "statement");
        for (OrdinaryApplication each : applications) {
            cases.add(new Case(each, each.hasRelay() ? RETRYING : BY_HAND));
            cases.add(new Case(each, each.hasRelay() ? PARKING : RETRYING));
        }
    }

    /** Returns the tables in Markdown. */
    String measure(int warmUp, int rounds) throws Exception {
        Progress.say("Warming up");
        for (Case each : cases) {
            each.application().run(server.uri(), each.kind(), each.events(), warmUp, WARM_UP_RATE);
            each.application().awaitEvents();
        }
        Progress.say("Counting round trips");
        for (OrdinaryApplication each : applications) {
            count(each);
        }
        Progress.say("Measuring " + rounds + " rounds");
        applications.get(0).database().statistics().reset();
        Rounds.alternate(rounds, cases, (each, round) -> time(each));
        compare();
        profile(2 * rounds * RATE);
        return List.of(trips, capture, delivery, ratios, profile).stream()
                .map(Table::markdown)
                .collect(Collectors.joining("\n"));
    }

    private void count(OrdinaryApplication application) throws SQLException {
        String column = application.label();
        if (application.hasRelay()) {
            trips.add("from commit to effect", column, roundTrips(application, RETRYING, 1, 1));
            trips.add("the same with `on-failure=park`", column, roundTrips(application, PARKING, 1, 1));
            return;
        }
        double without = roundTrips(application, RETRYING, 0, 0);
        trips.add("added by `em.persist` by hand", column, roundTrips(application, BY_HAND, 0, 0) - without);
        for (int events : List.of(1, 3, 5)) {
            String row = events == 1 ? "added by one ordered event" : "added by " + events + " of one aggregate";
            trips.add(row, column, roundTrips(application, RETRYING, events, 0) - without);
        }
    }

    /** Up to a commit: 0 is the application's, 1 the effect's. The median leaves out the samples that meet a poll. */
    private double roundTrips(OrdinaryApplication application, String kind, int events, int commit)
            throws SQLException {
        List<Double> samples = new ArrayList<>();
        for (int i = 0; i < COUNTS; i++) {
            application.proxy().take();
            application.run(server.uri(), kind, events, 1, RATE);
            application.awaitEvents();
            samples.add(application.proxy().take().get(commit).doubleValue());
        }
        return Spread.median(samples);
    }

    /** One second, which has one poll. */
    private void time(Case of) throws SQLException, IOException {
        OrdinaryApplication application = of.application();
        CpuTimes databaseBefore = CpuTimes.of(application.backends());
        CpuTimes serverBefore = CpuTimes.of(server.pids());
        double thread = application.run(server.uri(), of.kind(), of.events(), RATE, RATE);
        application.awaitEvents();
        double whole = CpuTimes.of(server.pids()).microsSince(serverBefore);
        double database = CpuTimes.of(application.backends()).microsSince(databaseBefore);
        Table table = application.hasRelay() ? delivery : capture;
        table.add(of.row(), application.hasRelay() ? SERVER : THREAD, (application.hasRelay() ? whole : thread) / RATE);
        table.add(of.row(), DATABASE, database / RATE);
    }

    private void compare() {
        for (Case each : cases) {
            OrdinaryApplication application = each.application();
            if (each.kind().equals(BY_HAND)) {
                capture.ratios(each.row(), new Case(application, RETRYING).row(), List.of(THREAD, DATABASE))
                        .forEach(ratio ->
                                ratios.add(application.label() + ", by hand / one ordered event", "median", ratio));
            }
        }
        List<OrdinaryApplication> relays =
                applications.stream().filter(OrdinaryApplication::hasRelay).toList();
        for (OrdinaryApplication baseline : relays.subList(1, relays.size())) {
            for (String kind : List.of(RETRYING, PARKING)) {
                String row = new Case(relays.get(0), kind).row();
                for (String column : List.of(DATABASE, SERVER)) {
                    String label = row + " / " + baseline.label() + ": " + column.replace(", µs", "");
                    delivery.ratios(row, new Case(baseline, kind).row(), List.of(column))
                            .forEach(ratio -> ratios.add(label, "median", ratio));
                }
            }
        }
    }

    private void profile(int events) throws SQLException {
        for (OrdinaryApplication each : applications) {
            if (each.hasRelay()) {
                Map<String, Double> micros =
                        new TreeMap<>(each.database().statistics().micros());
                // These are the benchmark's own.
                micros.keySet().removeAll(List.of("SELECT FROM pg_stat_activity", "SELECT FROM effect"));
                micros.values().removeIf(total -> total < events);
                micros.forEach((statement, total) -> profile.add(statement, each.label(), total / events));
            }
        }
    }
}
