package org.eeoutbox.cli;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.jpa.dialect.Diagnostics;
import org.eeoutbox.jpa.dialect.Finding;
import org.eeoutbox.jpa.dialect.RoleAudit;
import org.eeoutbox.jpa.dialect.RolePrivilege;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Scripts;
import org.jspecify.annotations.NullMarked;

/** Reports the privileges of roles.sql that are missing. Those that only an optional feature needs are advice. */
@NullMarked
record PrivilegeCheck(Sql sql, Scripts scripts, Diagnostics diagnostics) {

    enum Role {
        APPLICATION,
        RELAY,
        OPERATOR,
        ERASER;

        String inScript() {
            return "outbox_" + Names.of(this);
        }
    }

    List<Finding> run(List<Role> roles) throws SQLException {
        if (!scripts.dialect().exists(sql.connection(), scripts.names(), "outbox_schema")) {
            return List.of(Finding.skipped(
                    "This user sees no outbox tables.",
                    "Fix the schema first. If the tables exist, run the output of 'outboxctl schema print --roles' as"
                            + " an administrator, and grant this user its roles."));
        }
        Optional<RoleAudit> found = RoleAudit.of(sql, scripts, diagnostics);
        if (found.isEmpty()) {
            return List.of(
                    Finding.skipped("There is no roles script for this database.", "Connect as the tables' owner."));
        }
        RoleAudit audit = found.get();
        List<Finding> findings = new ArrayList<>();
        for (Role role : Role.values()) {
            List<RolePrivilege> missing = roles.contains(role) ? audit.missingInSession(role.inScript()) : List.of();
            if (missing.isEmpty()) {
                outdatedRole(audit, role).ifPresent(findings::add);
            } else {
                findings.add(new Finding(
                        RoleAudit.isOptional(missing) ? Finding.Severity.ADVICE : Finding.Severity.ERROR,
                        "This user lacks " + audit.describe(missing) + ".",
                        audit.fix(role.inScript())));
            }
        }
        if (roles.contains(Role.RELAY)) {
            findings.addAll(diagnostics.statistics(sql));
        }
        if (roles.contains(Role.RELAY) && !roles.contains(Role.OPERATOR)) {
            console(audit).ifPresent(findings::add);
        }
        return Collections.unmodifiableList(findings);
    }

    /** The owner who has just migrated lacks nothing, but the roles may. */
    private Optional<Finding> outdatedRole(RoleAudit audit, Role role) throws SQLException {
        List<RolePrivilege> missing = audit.missingInRole(role.inScript());
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                Finding.Severity.ADVICE,
                "The role " + scripts.names().value(role.inScript()) + " lacks " + audit.describe(missing) + ".",
                "Run the output of 'outboxctl schema print --roles' as the owner, as after every migration."));
    }

    /** The console and the operations bean use the relay's connections. */
    private Optional<Finding> console(RoleAudit audit) throws SQLException {
        String operator = Role.OPERATOR.inScript();
        List<RolePrivilege> missing = audit.missingInSession(operator);
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                Finding.Severity.ADVICE,
                "Some actions of the console and the operations bean would fail, because this user lacks "
                        + audit.summarize(missing) + ".",
                audit.fix(operator) + " If operators use only outboxctl, nothing needs to change."));
    }
}
