package org.eeoutbox.internal.persistence;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Interprets the schema generation properties of a persistence unit.
 *
 * @param properties the unit's properties
 */
public record GenerationSettings(Map<String, ?> properties) {

    private static final String HIBERNATE = "hibernate.hbm2ddl.auto";
    private static final Set<String> READ_ONLY = Set.of("", "none", "validate");

    /**
     * Whether the provider creates or drops the tables of entities. Running the application's scripts does not count.
     *
     * @return {@code false} for {@code none} and {@code validate}
     */
    public boolean generatesTables() {
        String action = standard("database.action");
        boolean scripted = isScripted("create") && (!action.contains("drop") || isScripted("drop"));
        return Stream.of(scripted ? "" : action, value(HIBERNATE), eclipseLinkAction())
                .anyMatch(setting -> !READ_ONLY.contains(setting));
    }

    /**
     * Whether a setting of any provider drops or empties the application's tables.
     *
     * @return {@code true} also if the application's script drops them
     */
    public boolean dropsTables() {
        return hibernateDrops()
                || eclipseLinkAction().contains("drop")
                || value(HIBERNATE).equals("truncate")
                || standard("database.action").equals("truncate");
    }

    /**
     * Hibernate's own {@code create} drops first; the standard one, which takes precedence, does not.
     *
     * @return whether Hibernate drops tables
     */
    public boolean hibernateDrops() {
        String action = standard("database.action");
        return action.isEmpty()
                ? value(HIBERNATE).equals("create") || value(HIBERNATE).contains("drop")
                : action.contains("drop");
    }

    /**
     * Whether Hibernate would alter the columns of existing tables.
     *
     * @return {@code true} for {@code update}
     */
    public boolean hibernateUpdates() {
        return value(HIBERNATE).equals("update") || standard("database.action").equals("update");
    }

    private String eclipseLinkAction() {
        boolean toFileOnly = value("eclipselink.ddl-generation.output-mode").equals("sql-script");
        return toFileOnly ? "" : value("eclipselink.ddl-generation");
    }

    private boolean isScripted(String step) {
        return !standard(step + "-script-source").isEmpty()
                && !standard(step + "-source").contains("metadata");
    }

    /** Hibernate still reads the javax names. */
    private String standard(String name) {
        String value = value("jakarta.persistence.schema-generation." + name);
        return value.isEmpty() ? value("javax.persistence.schema-generation." + name) : value;
    }

    private String value(String key) {
        return Objects.toString(properties.get(key), "").strip().toLowerCase(Locale.ROOT);
    }
}
