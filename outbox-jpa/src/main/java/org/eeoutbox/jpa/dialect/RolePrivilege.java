package org.eeoutbox.jpa.dialect;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eeoutbox.jpa.jdbc.Names;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One privilege that roles.sql grants, with the default names.
 *
 * @param kind such as {@code SELECT}
 * @param column {@code null} for the whole table
 */
@NullMarked
public record RolePrivilege(
        String kind, String relation, @Nullable String column) {

    private static final Pattern GRANT = Pattern.compile("(?m)^ *GRANT (?<kinds>[A-Z, ]+?)"
            + "(?: \\((?<columns>[\\w, ]+)\\))? ON (?:SEQUENCE )?(?<relations>[\\w, ]+?) TO (?<roles>[\\w, ]+);");

    /** What a script grants to a role, such as {@code outbox_relay}. */
    static List<RolePrivilege> parse(String script, String role) {
        List<RolePrivilege> privileges = new ArrayList<>();
        Matcher grant = GRANT.matcher(script);
        while (grant.find()) {
            if (!items(grant.group("roles")).contains(role)) {
                continue;
            }
            String columns = grant.group("columns");
            for (String relation : items(grant.group("relations"))) {
                for (String kind : items(grant.group("kinds"))) {
                    if (columns == null) {
                        privileges.add(new RolePrivilege(kind, relation, null));
                    } else {
                        items(columns).forEach(each -> privileges.add(new RolePrivilege(kind, relation, each)));
                    }
                }
            }
        }
        return privileges;
    }

    private static List<String> items(String list) {
        return List.of(list.split(", *", -1));
    }

    /** The optional feature that needs this privilege, or {@code null} if the role cannot do without it. */
    @Nullable
    String feature() {
        if (kind.equals("MAINTAIN")) {
            return "analyzing the tables when a backlog builds up";
        }
        if (column != null && !kind.equals("UPDATE")) {
            return relation.equals("outbox_waiting") ? "cancelling a scheduled event" : "reprocessing";
        }
        return switch (relation) {
            case "outbox_consumer" -> "reprocessing";
            case "outbox_subscription" -> "pausing a consumer";
            case "outbox_report" -> "the nodes' reports";
            case "outbox_node" -> "tracking the running nodes";
            case "outbox_node_consumer" -> "parking events for the consumers of other nodes";
            case "outbox_call" -> "detecting events that crash a node";
            case "outbox_rollout", "outbox_served" -> "reporting events that a release leaves behind";
            default -> null;
        };
    }

    String describe(Names names) {
        return kind + (column == null ? "" : " (" + column + ")") + " on " + names.value(relation);
    }
}
