package org.eeoutbox.cli;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.sql.SQLException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.eeoutbox.jpa.dialect.Diagnostics;
import org.eeoutbox.jpa.dialect.Finding;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.retention.RetentionPeriods;
import org.eeoutbox.jpa.retention.RetentionRule;
import org.eeoutbox.jpa.retention.RetentionRules;
import org.eeoutbox.jpa.retention.RuleTable;
import org.eeoutbox.jpa.store.TableNames;
import org.jspecify.annotations.NullMarked;

/** Finds rows that retention keeps: for stopped applications, and counters that never expire. */
@NullMarked
record RetentionCheck(Sql sql, Diagnostics diagnostics, TableNames names) {

    private static final long MANY_COUNTERS = 1_000_000;

    List<Finding> run() throws SQLException {
        if (!diagnostics.isGranted(sql, "SELECT", "outbox_inbox_sequence")) {
            return List.of(Finding.skipped(
                    "This user lacks the privilege to read the applications' retention settings.",
                    "Run 'outboxctl doctor' as a user with the operator role."));
        }
        RetentionRules rules = RetentionRules.read(sql);
        List<Finding> findings = new ArrayList<>();
        rules.abandoned().stream()
                .collect(groupingBy(RetentionRule::application, TreeMap::new, toList()))
                .values()
                .forEach(ofOne -> findings.add(finding(ofOne)));
        growingCounters(rules.keepingCounters()).ifPresent(findings::add);
        return Collections.unmodifiableList(findings);
    }

    private Optional<Finding> growingCounters(List<RetentionRule> keeping) throws SQLException {
        long rows = keeping.isEmpty() ? 0 : diagnostics.estimatedRows(sql, names, "outbox_aggregate");
        return rows < MANY_COUNTERS
                ? Optional.empty()
                : Optional.of(Finding.warning(
                        names.value("outbox_aggregate") + " has about " + rows
                                + " counters, one per aggregate, and those of the channels "
                                + distinct(keeping, RetentionRule::subject) + " never expire.",
                        "Set " + RetentionPeriods.COUNTERS_KEY + ", for example to 30d, in the applications "
                                + distinct(keeping, RetentionRule::application)
                                + ". If you use the roles, run the SQL from 'outboxctl schema print --roles' again."));
    }

    private static List<String> distinct(List<RetentionRule> rules, Function<RetentionRule, String> part) {
        return rules.stream().map(part).distinct().sorted().toList();
    }

    private Finding finding(List<RetentionRule> rules) {
        RetentionRule first = rules.get(0);
        return Finding.warning(
                "The application '" + first.application() + "' was last seen at "
                        + first.seenAt().truncatedTo(ChronoUnit.SECONDS) + ", and old rows are kept for it: "
                        + rules.stream()
                                .map(RetentionRule::setting)
                                .distinct()
                                .sorted()
                                .collect(joining(", ")) + ".",
                "Start it. If it is retired or now has another name, run this as the tables' owner: "
                        + RuleTable.removal(sql, first.application()));
    }
}
