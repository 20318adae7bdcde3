package org.eeoutbox.internal.config;

import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the outbox's environment variables that Payara misses in a Turkish or Azerbaijani locale. It derives a variable's name in
 * the default locale, where the capital of "i" is a dotted "I". In other locales this source has no values.
 */
public final class TurkishLocaleVariables implements ConfigSource {

    private static final int ORDINAL_OF_VARIABLES = 300;

    /** For the service loader. */
    public TurkishLocaleVariables() {}

    @Override
    public @Nullable String getValue(String key) {
        // An application may change the default locale at any time.
        Locale locale = Locale.getDefault();
        if (key.toUpperCase(locale).equals(key.toUpperCase(Locale.ROOT))) {
            return null;
        }
        // The application's own keys keep the values that the server gives them.
        if (!key.matches("(%[^.]*[.])?(outbox|mp[.]messaging)[.].*")) {
            return null;
        }
        // The server's own source has the same ordinal, so leave to it the names that it tries.
        String underscored = key.replaceAll("[^A-Za-z0-9]", "_");
        for (String tried : new String[] {key, underscored, underscored.toUpperCase(locale)}) {
            if (System.getenv().containsKey(tried)) {
                return null;
            }
        }
        return System.getenv().get(ConfigKey.variableOf(key).text());
    }

    /** The server's own source lists all variables. */
    @Override
    public Set<String> getPropertyNames() {
        return Set.of();
    }

    @Override
    public int getOrdinal() {
        String given = Objects.requireNonNullElse(System.getenv().get(CONFIG_ORDINAL), "");
        return given.matches("-?\\d{1,9}") ? Integer.parseInt(given) : ORDINAL_OF_VARIABLES;
    }

    @Override
    public String getName() {
        return "Environment (Turkish locale)";
    }
}
