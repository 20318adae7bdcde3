package org.eeoutbox.cli;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.eeoutbox.jpa.dialect.Diagnostics;
import org.eeoutbox.jpa.dialect.Finding;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Scripts;
import org.jspecify.annotations.NullMarked;

/** Compares the session's privileges with roles.sql, however they were granted. */
@NullMarked
record PrivilegeCheck(Sql sql, Scripts scripts, Diagnostics diagnostics) {

    enum Role {
        APPLICATION,
        RELAY,
        OPERATOR,
        ERASER
    }

    private static final Pattern GRANT =
            Pattern.compile("(?m)^GRANT ([A-Z, ]+)\\s+ON (?:SEQUENCE )?([\\w,\\s]+?)\\s+TO ([^;]+);");

    private static final Pattern COLUMN_GRANT = Pattern.compile("(?m)^GRANT UPDATE \\((.+)\\) ON (\\w+) TO ([^;]+);");

    List<Finding> run(List<Role> roles) throws SQLException {
        Optional<String> script = scripts.source("roles");
        if (script.isEmpty()) {
            return List.of(
                    Finding.skipped("There is no roles script for this database.", "Connect as the tables' owner."));
        }
        if (!exists("outbox_schema")) {
            return List.of(Finding.skipped("This user sees no outbox tables.", "Fix the schema first."));
        }
        List<Finding> findings = new ArrayList<>();
        for (Role role : roles) {
            String name = "outbox_" + Names.of(role);
            Set<String> missing = new TreeSet<>();
            for (MatchResult grant : GRANT.matcher(script.get()).results().toList()) {
                if (items(grant.group(3)).contains(name)) {
                    missing.addAll(missing(items(grant.group(1)), items(grant.group(2))));
                }
            }
            for (MatchResult grant :
                    COLUMN_GRANT.matcher(script.get()).results().toList()) {
                for (String column : items(grant.group(1))) {
                    if (items(grant.group(3)).contains(name) && !diagnostics.mayUpdate(sql, grant.group(2), column)) {
                        missing.add(
                                "UPDATE (" + column + ") on " + scripts.names().value(grant.group(2)));
                    }
                }
            }
            if (!missing.isEmpty()) {
                findings.add(Finding.error(
                        "This user lacks " + String.join(", ", missing) + ".",
                        "Run the output of 'outboxctl schema print --roles' as an administrator, and grant this user the role "
                                + scripts.names().value(name) + "."));
            }
        }
        return findings;
    }

    /** An older schema may lack a table. In a current one, InnoDB's catalog hides those without any privilege. */
    private List<String> missing(List<String> privileges, List<String> relations) throws SQLException {
        boolean current = scripts.installed(sql.connection()) >= scripts.latest();
        List<String> missing = new ArrayList<>();
        for (String relation : relations) {
            for (String privilege : privileges) {
                if ((current || exists(relation)) && !diagnostics.isGranted(sql, privilege, relation)) {
                    missing.add(privilege + " on " + scripts.names().value(relation));
                }
            }
        }
        return missing;
    }

    private boolean exists(String relation) throws SQLException {
        return scripts.dialect().exists(sql.connection(), scripts.names(), relation);
    }

    private static List<String> items(String list) {
        return List.of(list.strip().split(",\\s*"));
    }
}
