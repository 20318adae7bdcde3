package org.eeoutbox.jpa.store;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.jpa.jdbc.Names;

/**
 * What the tables are called. All SQL of the outbox is written with the names of the scripts, {@code outbox_event} and
 * so on; this puts the configured ones in their place. Immutable.
 *
 * <p>A schema, and a prefix other than the default one, mean exactly what they say: they are quoted, so case and
 * reserved words do not matter. The names of the default prefix stay unquoted, as in the scripts.
 *
 * @param schema where the tables are; {@code null} for the current schema of the connection
 * @param prefix what the names of all tables and indexes begin with
 */
public record TableNames(String schema, String prefix) implements Names {

    /** The key of the schema. */
    public static final String SCHEMA_KEY = Setting.TABLE_SCHEMA.key();

    /** The key of the prefix. */
    public static final String PREFIX_KEY = Setting.TABLE_PREFIX.key();

    private static final int LONGEST_NAME = 63;
    private static final int LONGEST_PREFIX = 40;

    /** No quotes, and nothing that a driver or a persistence provider takes for a parameter. */
    private static final Pattern ALLOWED = Pattern.compile("[\\p{L}\\p{N}_. -]+");

    private static final Pattern NAME =
            Pattern.compile("(CONSTRAINT |CREATE (?:OR REPLACE )?INDEX |FORCE INDEX \\()?\\boutbox_(\\w+)");

    /** The names of the scripts. */
    public static final TableNames DEFAULT = new TableNames(null, Setting.TABLE_PREFIX.fallback());

    /**
     * Checks the names.
     *
     * @throws OutboxConfigurationException if one is too long or has characters that are not allowed
     */
    public TableNames {
        if (schema != null) {
            check(SCHEMA_KEY, schema, LONGEST_NAME);
        }
        check(PREFIX_KEY, prefix, LONGEST_PREFIX);
    }

    private static void check(String key, String value, int most) {
        if (!ALLOWED.matcher(value).matches() || value.getBytes(StandardCharsets.UTF_8).length > most) {
            throw new OutboxConfigurationException(key + " is '" + value + "'; it must have from 1 to " + most
                    + " bytes in UTF-8, all of them letters, digits, blanks, '_', '-' or '.'.");
        }
    }

    /** Whether the SQL texts are right as they are written. */
    public boolean areDefault() {
        return schema == null && !areQuoted();
    }

    /** Whether the names mean what they say; the database chooses the case of the others. */
    @Override
    public boolean areQuoted() {
        return !prefix.equals("outbox_");
    }

    /**
     * Puts the names into a text. What is written is {@code outbox_event}, also inside a literal.
     *
     * @param sql a text with the names of the scripts
     * @return the same text if the names are the default ones
     */
    @Override
    public String in(String sql) {
        return replace(sql, schema, '"');
    }

    /** The same where constraints and indexes take the schema of their table. */
    @Override
    public String inDefinition(String sql, char quote) {
        return replace(sql, null, quote);
    }

    private String replace(String sql, String schemaOfOwned, char quote) {
        if (areDefault()) {
            return sql;
        }
        return NAME.matcher(sql).replaceAll(found -> {
            String definition = found.group(1);
            String name = definition == null
                    ? qualified(schema, found.group(2), quote)
                    : definition + qualified(schemaOfOwned, found.group(2), quote);
            return Matcher.quoteReplacement(name);
        });
    }

    private String qualified(String inSchema, String name, char quote) {
        String relation = areQuoted() ? quote + prefix + name + quote : prefix + name;
        return inSchema == null ? relation : quote + inSchema + quote + '.' + relation;
    }

    /** The name of a relation as a value, without its schema; in lower case if names are not quoted. */
    @Override
    public String value(String relation) {
        return prefix + relation.substring("outbox_".length());
    }

    /** The same tables in a schema; empty if its name is not allowed. */
    Optional<TableNames> inSchema(String name) {
        try {
            return Optional.of(new TableNames(name, prefix));
        } catch (OutboxConfigurationException e) {
            return Optional.empty();
        }
    }
}
