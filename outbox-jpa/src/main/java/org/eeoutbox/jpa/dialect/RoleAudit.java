package org.eeoutbox.jpa.dialect;

import static java.util.stream.Collectors.joining;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.jpa.schema.VersionRows;
import org.jspecify.annotations.NullMarked;

/** Compares privileges with roles.sql, however they were granted. It takes a role's default name, such as {@code outbox_relay}. */
@NullMarked
public final class RoleAudit {

    private static final Pattern CREATED = Pattern.compile("(?m)^CREATE (?:TABLE|SEQUENCE) (\\w+)");
    private static final int LONGEST_LIST = 4;

    private final Sql sql;
    private final Scripts scripts;
    private final Diagnostics diagnostics;
    private final String roles;

    /** What the installed versions' scripts create. InnoDB's catalog hides the tables on which a user has no privilege. */
    private final Set<String> installed;

    private RoleAudit(Sql sql, Scripts scripts, Diagnostics diagnostics, String roles, Set<String> installed) {
        this.sql = sql;
        this.scripts = scripts;
        this.diagnostics = diagnostics;
        this.roles = roles;
        this.installed = installed;
    }

    /** Needs an {@code outbox_schema} that the session can see. Empty if the database has no roles script. */
    public static Optional<RoleAudit> of(Sql sql, Scripts scripts, Diagnostics diagnostics) throws SQLException {
        Optional<String> roles = scripts.source("roles");
        if (roles.isEmpty()) {
            return Optional.empty();
        }
        int version = diagnostics.isGranted(sql, "SELECT", "outbox_schema")
                ? VersionRows.read(sql.connection(), scripts).version()
                : 0;
        Set<String> installed = new HashSet<>();
        for (int each = Math.min(version, scripts.latest()); each > 0; each--) {
            CREATED.matcher(scripts.source("v" + each).orElseThrow())
                    .results()
                    .forEach(relation -> installed.add(relation.group(1)));
        }
        return Optional.of(new RoleAudit(sql, scripts, diagnostics, roles.get(), installed));
    }

    /** The privileges of a role that the session lacks. */
    public List<RolePrivilege> missingInSession(String role) throws SQLException {
        List<RolePrivilege> missing = new ArrayList<>();
        for (RolePrivilege privilege : expected(role)) {
            String column = privilege.column();
            boolean granted = column == null
                    ? diagnostics.isGranted(sql, privilege.kind(), privilege.relation())
                    : diagnostics.isGranted(sql, privilege.kind(), privilege.relation(), column);
            if (!granted) {
                missing.add(privilege);
            }
        }
        return missing;
    }

    /** The privileges that the role itself lacks, as far as the database shows that to any user. */
    public List<RolePrivilege> missingInRole(String role) throws SQLException {
        List<RolePrivilege> missing = new ArrayList<>();
        for (RolePrivilege privilege : expected(role)) {
            if (diagnostics.roleLacks(sql, scripts.names().value(role), privilege)) {
                missing.add(privilege);
            }
        }
        return missing;
    }

    private List<RolePrivilege> expected(String role) throws SQLException {
        List<RolePrivilege> expected = new ArrayList<>();
        for (RolePrivilege privilege : RolePrivilege.parse(roles, role)) {
            if (installed.contains(privilege.relation())
                    || scripts.dialect().exists(sql.connection(), scripts.names(), privilege.relation())) {
                expected.add(privilege);
            }
        }
        return expected;
    }

    /** Lists privileges for a message, with the features that need them if all are optional. */
    public String describe(List<RolePrivilege> privileges) {
        String list = privileges.stream()
                .map(privilege -> privilege.describe(scripts.names()))
                .distinct()
                .sorted()
                .collect(joining(", "));
        if (!isOptional(privileges)) {
            return list;
        }
        return list + ", needed for "
                + privileges.stream().map(RolePrivilege::feature).distinct().collect(joining(" and "));
    }

    /** Like {@link #describe}, but a user who lacks the whole role gets one example and a count. */
    public String summarize(List<RolePrivilege> privileges) {
        if (isOptional(privileges) || privileges.size() <= LONGEST_LIST) {
            return describe(privileges);
        }
        return privileges.get(0).describe(scripts.names()) + " and " + (privileges.size() - 1) + " more privileges";
    }

    /** How to give a user the privileges of a role. */
    public String fix(String role) {
        return "Run the output of 'outboxctl schema print --roles' as an administrator, and grant this user the role "
                + scripts.names().value(role) + ".";
    }

    public static boolean isOptional(List<RolePrivilege> privileges) {
        return privileges.stream().allMatch(privilege -> privilege.feature() != null);
    }
}
