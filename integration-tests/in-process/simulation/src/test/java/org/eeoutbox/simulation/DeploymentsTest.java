package org.eeoutbox.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DeploymentsTest {

    private final List<Map<Setting, String>> defaults = LongStream.range(0, Deployments.DEFAULT_SEEDS)
            .mapToObj(seed -> Deployments.of(seed).chosen())
            .toList();

    private static Set<String> pairs(Map<Setting, List<String>> values) {
        Set<String> pairs = new HashSet<>();
        values.forEach((one, ofOne) -> values.forEach((other, ofOther) -> {
            if (one.compareTo(other) < 0) {
                ofOne.forEach(a -> ofOther.forEach(b -> pairs.add(one + "=" + a + " " + other + "=" + b)));
            }
        }));
        return pairs;
    }

    @Test
    void theDefaultSeedsCoverEveryPairOfValuesButTheImpossibleOnes() {
        Map<Setting, List<String>> values = new EnumMap<>(Setting.class);
        Stream.of(Setting.values()).forEach(setting -> values.put(setting, setting.choices()));
        Set<String> missing = pairs(values);

        for (Map<Setting, String> chosen : defaults) {
            chosen.forEach((setting, value) -> values.put(setting, List.of(value)));
            missing.removeAll(pairs(values));
        }

        assertThat(missing)
                .containsExactlyInAnyOrder(
                        "SOURCE=broker TOPOLOGY=shared",
                        "SOURCE=broker FIRES_REFUNDS=yes",
                        "UNKNOWN_TYPES=skip TOPOLOGY=shared",
                        "TOPOLOGY=shared TAKES_REFUNDS=yes",
                        "TOPOLOGY=adds TAKES_REFUNDS=yes",
                        "TOPOLOGY=renames CONSUMERS=mailer",
                        "CONSUMERS=mailer BILLING_ATTEMPTS=1",
                        "CONSUMERS=mailer BILLING_ATTEMPTS=4");
    }

    @Test
    void mostSeedsLetCallsOverlapAndEachKindOfChannelAlsoHasTheDefault() {
        List<Settings> all = LongStream.range(0, Deployments.DEFAULT_SEEDS)
                .mapToObj(Deployments::of)
                .toList();

        assertThat(all)
                .filteredOn(each -> Set.of("2", "4").contains(concurrencyKey(each)))
                .hasSizeGreaterThan(all.size() / 2);
        assertThat(all)
                .filteredOn(each -> concurrencyKey(each).isEmpty())
                .map(each -> (each.local() ? "local" : "broker")
                        + (each.onFailure() == Settings.OnFailure.PARK ? " parking" : ""))
                .contains("local parking", "local", "broker parking", "broker");
    }

    private static String concurrencyKey(Settings settings) {
        return settings.config(settings.consumers()).getOrDefault(Settings.CONSUMER + "concurrency", "");
    }

    @Test
    void theRecommendedSetUpIsTheMostFrequent() {
        Map<List<String>, Long> counts = defaults.stream()
                .collect(Collectors.groupingBy(
                        chosen -> Stream.of(Setting.SOURCE, Setting.ON_FAILURE, Setting.ORDER, Setting.TIMEOUT)
                                .map(chosen::get)
                                .toList(),
                        Collectors.counting()));

        long recommended = counts.remove(List.of("broker", "park", "warn", "150ms"));

        assertThat(recommended).isGreaterThanOrEqualTo(defaults.size() / 5);
        assertThat(counts.values()).allMatch(count -> count < recommended);
    }
}
