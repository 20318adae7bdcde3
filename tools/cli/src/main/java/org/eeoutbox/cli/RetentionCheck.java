package org.eeoutbox.cli;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.sql.SQLException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.TreeMap;
import org.eeoutbox.jpa.dialect.Diagnostics;
import org.eeoutbox.jpa.dialect.Finding;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.retention.RetentionRule;
import org.eeoutbox.jpa.retention.RetentionRules;
import org.eeoutbox.jpa.retention.RuleTable;
import org.jspecify.annotations.NullMarked;

/** Finds stopped applications whose retention settings keep old rows in the tables. */
@NullMarked
record RetentionCheck(Sql sql, Diagnostics diagnostics) {

    List<Finding> run() throws SQLException {
        if (!diagnostics.isGranted(sql, "SELECT", "outbox_inbox_sequence")) {
            return List.of(Finding.skipped(
                    "This user lacks the privilege to read the applications' retention settings.",
                    "Run 'outboxctl doctor' as a user with the operator role."));
        }
        return RetentionRules.read(sql).abandoned().stream()
                .collect(groupingBy(RetentionRule::application, TreeMap::new, toList()))
                .values()
                .stream()
                .map(this::finding)
                .toList();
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
