package org.eeoutbox.simulation;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Evaluates those of the manual's alerts that compare one gauge with a number. Their exceptions for pauses are left out. */
final class AlertRules {

    static final Path DOCS = Path.of("../../../docs");

    private static final Pattern RULE = Pattern.compile("- alert: (\\w+)\\s+"
            + "expr: max(?: by \\([^)]*\\) )?\\((\\w+)(?: unless .*)?\\) > (\\d+)\\s+"
            + "(?:for: \\w+\\s+)?labels: \\{severity: (\\w+)}");
    private static final List<Alert> ALL = read();

    record Alert(String name, String gauge, double threshold, String severity) {
        boolean pages() {
            return severity.equals("critical");
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /** The bean that makes a node export its metrics. */
    static class Registry {
        @Produces
        @Singleton
        static MeterRegistry registry() {
            return new SimpleMeterRegistry();
        }
    }

    private AlertRules() {}

    private static List<Alert> read() {
        try {
            return RULE.matcher(Files.readString(DOCS.resolve("operations/alerts.yml")))
                    .results()
                    .map(rule -> new Alert(
                            rule.group(1),
                            rule.group(2).replaceFirst("_seconds$", "").replace('_', '.'),
                            Double.parseDouble(rule.group(3)),
                            rule.group(4)))
                    // It shows a bean's last call, and the simulation's nodes inherit their beans from earlier ones.
                    .filter(alert -> !alert.name().equals("OutboxConsumerFails"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Stream<Alert> firingOn(ReleaseNode node) {
        MeterRegistry registry =
                node.application.beans().select(MeterRegistry.class).get();
        return ALL.stream()
                .filter(alert -> registry.find(alert.gauge()).gauges().stream()
                        .anyMatch(gauge -> gauge.value() > alert.threshold()));
    }
}
