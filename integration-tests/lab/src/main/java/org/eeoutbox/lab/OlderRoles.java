package org.eeoutbox.lab;

import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Today's roles.sql needs the newest schema. Tests of upgrades need the grants that an older one had. */
@NullMarked
public final class OlderRoles {

    private static final Map<Integer, String> NEW_TABLES =
            Map.of(6, "consumer", 7, "subscription", 8, "rollout|served|node|call", 9, "report", 10, "node_consumer");

    private OlderRoles() {}

    /** Removes the grants on the tables that a schema version lacks. Their prefix must have no further underscore. */
    public static String forVersion(String roles, int version) {
        for (Map.Entry<Integer, String> tables : NEW_TABLES.entrySet()) {
            if (tables.getKey() > version) {
                roles = roles.replaceAll("(?m)^GRANT .* ON \\W?[a-z]+_(" + tables.getValue() + ")\\W.*\n", "");
            }
        }
        return roles;
    }
}
