package org.eeoutbox.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.eeoutbox.simulation.ReleaseTrial.Rule;
import org.eeoutbox.simulation.host.Databases;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays the table of small releases. {@code -Doutbox.simulation.releases=REGEX} selects cases of the whole table by their names. */
class ReleaseTableIT {

    private static final int PARALLEL = 6;
    private static final String SELECTION = System.getProperty("outbox.simulation.releases", "");

    /** Cases in which the user's intent cannot be known, with the words of their limit in the manual. */
    private record Exemption(String limit, Predicate<SmallRelease> cases, Set<Rule> rules) {}

    private static final List<Exemption> EXEMPTIONS = List.of(
            new Exemption(
                    "if you roll a rename back, stop all nodes for that too",
                    release -> release.isRefused() && release.course() == SmallRelease.Course.ROLLED_BACK,
                    EnumSet.of(Rule.ONE_NAME_TAKES_EFFECT)),
            new Exemption(
                    "It compares only nodes with the same source",
                    release -> release.renamesClass() && !release.isRefused(),
                    EnumSet.of(Rule.ONE_NAME_TAKES_EFFECT)));

    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final Set<Exemption> used = ConcurrentHashMap.newKeySet();

    @Test
    @Tag("smoke")
    @Tag("guard")
    void everyPairOfValuesKeepsTheRules() throws SQLException {
        play(SmallRelease.everyPair());

        assertThat(failures).isEmpty();
    }

    @Test
    void everyCombinationKeepsTheRules() throws SQLException {
        Predicate<String> selected = Pattern.compile(SELECTION).asPredicate();

        play(SmallRelease.all().stream()
                .filter(release -> selected.test(release.toString()))
                .toList());

        assertThat(failures).isEmpty();
        if (SELECTION.isEmpty()) {
            assertThat(used).as("the exemptions that some case needs").containsAll(EXEMPTIONS);
        }
    }

    @Test
    @Tag("smoke")
    void theManualStatesEachExemption() throws Exception {
        assertThat(Files.readString(AlertRules.DOCS.resolve("operations/releases.md")))
                .contains(EXEMPTIONS.stream().map(Exemption::limit).toList());
    }

    private void play(List<SmallRelease> releases) throws SQLException {
        assertThat(releases).isNotEmpty();
        Logger.getLogger("").setLevel(releases.size() == 1 ? Level.INFO : Level.OFF);
        long start = System.nanoTime();
        Queue<List<SmallRelease>> blocks = new ConcurrentLinkedQueue<>(releases.stream()
                .collect(Collectors.groupingBy(SmallRelease::deployments, LinkedHashMap::new, Collectors.toList()))
                .values());
        try (Databases databases = new Databases(Databases.Product.H2)) {
            List<CompletableFuture<Void>> workers = new ArrayList<>();
            for (int i = 0; i < PARALLEL; i++) {
                // One after the other, since Weld and EclipseLink set up static state at their first start.
                Site site = new Site(databases);
                workers.add(CompletableFuture.runAsync(() -> work(site, blocks), task -> new Thread(task).start()));
            }
            workers.forEach(CompletableFuture::join);
        }
        System.out.printf(
                "%d releases in %d s: %d failed%n",
                releases.size(), (System.nanoTime() - start) / 1_000_000_000, failures.size());
    }

    private void work(Site site, Queue<List<SmallRelease>> blocks) {
        try (site) {
            for (List<SmallRelease> block = blocks.poll(); block != null; block = blocks.poll()) {
                block.forEach(release -> play(release, site));
                site.undeploy();
            }
        }
    }

    private void play(SmallRelease release, Site site) {
        Map<Rule, String> broken;
        try {
            broken = ReleaseTrial.play(release, site);
        } catch (RuntimeException | AssertionError e) {
            e.printStackTrace(System.out);
            fail(release + ": " + e);
            return;
        }
        for (Exemption each : EXEMPTIONS) {
            if (each.cases().test(release) && broken.keySet().removeAll(each.rules())) {
                used.add(each);
            }
        }
        if (!broken.isEmpty()) {
            fail(release + ": " + broken);
        }
    }

    private void fail(String report) {
        System.out.println(report);
        failures.add(report);
    }
}
