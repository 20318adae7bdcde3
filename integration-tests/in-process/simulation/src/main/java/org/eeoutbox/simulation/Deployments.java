package org.eeoutbox.simulation;

import static java.util.Objects.requireNonNull;
import static org.eeoutbox.simulation.Setting.BATCH_SIZE;
import static org.eeoutbox.simulation.Setting.CHANNEL_ATTEMPTS;
import static org.eeoutbox.simulation.Setting.CONCURRENCY;
import static org.eeoutbox.simulation.Setting.CONSUMERS;
import static org.eeoutbox.simulation.Setting.ON_FAILURE;
import static org.eeoutbox.simulation.Setting.ORDER;
import static org.eeoutbox.simulation.Setting.SLOW_AFTER;
import static org.eeoutbox.simulation.Setting.SOURCE;
import static org.eeoutbox.simulation.Setting.SPARE_THREADS;
import static org.eeoutbox.simulation.Setting.TAKES_REFUNDS;
import static org.eeoutbox.simulation.Setting.TENANTS;
import static org.eeoutbox.simulation.Setting.TIMEOUT;
import static org.eeoutbox.simulation.Setting.UNKNOWN_TYPES;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.simulation.Settings.Isolation;

/**
 * Chooses the settings of each seed. Consecutive seeds share a deployment, since that costs more than a run. Each round of
 * deployments is built to cover every pair of values: one deployment after the other takes as many new pairs as it can find.
 * A round ends with a few deployments for outages of a consumer's service, whose promises need many settings at once.
 */
final class Deployments {

    static final int SEEDS_EACH = 3;
    static final int PER_ROUND = 46;
    private static final int FOR_PAIRS = 40;

    /** The first round. */
    static final int DEFAULT_SEEDS = SEEDS_EACH * PER_ROUND;

    static final Map<Setting, String> RECOMMENDED =
            Map.of(SOURCE, "broker", ON_FAILURE, "park", ORDER, "warn", TIMEOUT, "150ms");

    /** What the deployments of a round have fixed, in turn. Some rules apply only where more than two settings meet. */
    private static final List<Map<Setting, String>> TEMPLATES = List.of(
            RECOMMENDED,
            // Two consumers count their attempts in memory.
            Map.of(SOURCE, "broker", ON_FAILURE, "skip", CONSUMERS, "billing,mailer", CHANNEL_ATTEMPTS, "3"),
            Map.of(),
            // An event that nobody takes is left out of its batch.
            Map.of(
                    ON_FAILURE,
                    "park",
                    BATCH_SIZE,
                    "50",
                    UNKNOWN_TYPES,
                    "fail",
                    TAKES_REFUNDS,
                    "no",
                    CONSUMERS,
                    "billing"),
            Map.of(),
            RECOMMENDED,
            Map.of(SOURCE, "broker", ON_FAILURE, "dead-letter"),
            Map.of(),
            Map.of(SOURCE, "local", ON_FAILURE, "park"),
            Map.of());

    private static final List<Setting> SETTINGS = List.of(Setting.values());
    private static final List<List<String>> CHOICES =
            SETTINGS.stream().map(Setting::choices).toList();
    private static final int MOST_CHOICES = 5;
    private static final int STEPS = 2_000;
    private static final Map<Long, List<Settings>> ROUNDS = new ConcurrentHashMap<>();

    private final Dice dice;
    private final Dice isolationDice;
    private final BitSet covered = new BitSet();

    private Deployments(long round) {
        dice = new Dice(round, "settings");
        isolationDice = new Dice(round, "isolation");
    }

    static Settings of(long seed) {
        long deployment = seed / SEEDS_EACH;
        return ROUNDS.computeIfAbsent(deployment / PER_ROUND, round -> new Deployments(round).round())
                .get((int) (deployment % PER_ROUND));
    }

    /** Whether the seed's deployment is one of those that end a round. */
    static boolean isForOutages(long seed) {
        return seed / SEEDS_EACH % PER_ROUND >= FOR_PAIRS;
    }

    private List<Settings> round() {
        List<Settings> round = new ArrayList<>();
        for (int i = 0; i < FOR_PAIRS; i++) {
            Map<Setting, String> best = best(TEMPLATES.get(i % TEMPLATES.size()));
            covered.or(pairs(best));
            round.add(new Settings(best, ON_FAILURE.is(best, "park") ? anyIsolation() : Isolation.NONE));
        }
        Map<Setting, String> quick = Map.of(SLOW_AFTER, "50ms", SPARE_THREADS, "");
        round.add(forOutages(new Isolation(true, false), List.of(quick, RECOMMENDED, Map.of(TENANTS, "yes"))));
        round.add(forOutages(new Isolation(true, false), List.of(quick, Map.of(SOURCE, "local", TIMEOUT, ""))));
        round.add(forOutages(new Isolation(false, true), List.of(quick, Map.of(SOURCE, "broker", TIMEOUT, ""))));
        round.add(forOutages(anyIsolation(), List.of()));
        Map<Setting, String> oneCall = Map.of(CONCURRENCY, "1", BATCH_SIZE, "");
        round.add(forOutages(new Isolation(true, false), List.of(quick, oneCall, RECOMMENDED)));
        round.add(forOutages(new Isolation(true, false), List.of(quick, oneCall, Map.of(SOURCE, "local"))));
        return round;
    }

    private Isolation anyIsolation() {
        return new Isolation(isolationDice.chance(0.4), isolationDice.chance(0.3));
    }

    private Settings forOutages(Isolation isolation, List<Map<Setting, String>> templates) {
        Map<Setting, String> fixed = new EnumMap<>(Map.of(ON_FAILURE, "park", CONSUMERS, "billing,mailer"));
        templates.forEach(fixed::putAll);
        return new Settings(best(fixed), isolation);
    }

    /** Changes a few settings at a time, and keeps each change that loses no new pair. */
    private Map<Setting, String> best(Map<Setting, String> fixed) {
        Map<Setting, String> best;
        do {
            best = changed(Map.of(), SETTINGS, fixed);
        } while (!Setting.isPossible(best));
        int most = newPairs(best);
        for (int step = 0; step < STEPS; step++) {
            List<Setting> some = new ArrayList<>();
            for (int i = dice.between(1, 4); i > 0; i--) {
                some.add(dice.among(SETTINGS).orElseThrow());
            }
            Map<Setting, String> next = changed(best, some, fixed);
            int count = Setting.isPossible(next) ? newPairs(next) : -1;
            if (count >= most) {
                best = next;
                most = count;
            }
        }
        return best;
    }

    private Map<Setting, String> changed(Map<Setting, String> from, List<Setting> some, Map<Setting, String> fixed) {
        Map<Setting, String> chosen = new EnumMap<>(Setting.class);
        chosen.putAll(from);
        for (Setting setting : some) {
            chosen.put(
                    setting, dice.among(CHOICES.get(SETTINGS.indexOf(setting))).orElseThrow());
        }
        chosen.putAll(fixed);
        return chosen;
    }

    private int newPairs(Map<Setting, String> chosen) {
        BitSet pairs = pairs(chosen);
        pairs.andNot(covered);
        return pairs.cardinality();
    }

    /** Numbers each value, and then each pair of values. */
    private static BitSet pairs(Map<Setting, String> chosen) {
        int[] values = new int[SETTINGS.size()];
        int all = values.length * MOST_CHOICES;
        BitSet pairs = new BitSet(all * all);
        for (int i = 0; i < values.length; i++) {
            values[i] = i * MOST_CHOICES + CHOICES.get(i).indexOf(requireNonNull(chosen.get(SETTINGS.get(i))));
            for (int j = 0; j < i; j++) {
                pairs.set(values[i] * all + values[j]);
            }
        }
        return pairs;
    }
}
