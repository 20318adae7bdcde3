package org.eeoutbox.testing.internal;

import jakarta.persistence.spi.PersistenceProvider;
import java.util.Comparator;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.jspecify.annotations.Nullable;

/** Adapts a persistence unit that was written for a server and its database to Narayana and the test's database. */
final class UnitSettings {
    private static final String ECLIPSELINK = "org.eclipse.persistence.jpa.PersistenceProvider";
    private static final String PROVIDER = "jakarta.persistence.provider";
    private static final String GENERATION = "jakarta.persistence.schema-generation.";
    private static final String ACTION = GENERATION + "database.action";
    private static final String CREATE_SCHEMAS = "jakarta.persistence.create-database-schemas";
    private static final String OF_HIBERNATE = "hibernate.hbm2ddl.auto";
    private static final String OF_ECLIPSELINK = "eclipselink.ddl-generation";
    private static final Set<String> GENERATORS = Set.of(ACTION, OF_HIBERNATE, OF_ECLIPSELINK);
    private static final Pattern JPA = Pattern.compile("(jakarta\\.persistence|eclipselink|hibernate)\\..+");

    /** Settings that name another database, or peers to connect to. */
    private static final Pattern ENVIRONMENT =
            Pattern.compile("(jakarta|javax)\\.persistence\\.(jdbc\\.|database-|\\w+DataSource).*"
                    + "|eclipselink\\.(target-|connection-pool\\.|cache\\.coordination\\.|jdbc\\.(url|driver|user|password)).*"
                    + "|hibernate\\.(dialect|connection\\.|cache\\.).*");

    /** A dialect class of the application. The providers detect their own dialects. */
    private static final Pattern OWN_DIALECT = Pattern.compile(
            "(hibernate\\.dialect|eclipselink\\.target-database)=(?!org\\.(hibernate|eclipse)\\.).+\\..+");

    private final Properties properties;
    private final PersistenceProvider provider;
    private final boolean defaultSchema;
    private final boolean needsSchemas;

    UnitSettings(UnitDescriptor unit, Config config, TablePlan tables) {
        properties = unit.properties();
        unit.texts("provider").forEach(name -> properties.setProperty(PROVIDER, name));
        properties
                .entrySet()
                .removeIf(
                        entry -> ENVIRONMENT.matcher(entry.getKey().toString()).matches()
                                && !(tables.onServer()
                                        && OWN_DIALECT
                                                .matcher(entry.getKey() + "=" + entry.getValue())
                                                .matches()));
        for (String generator : GENERATORS) {
            if (properties.getProperty(generator, "").strip().matches("(?i)none|validate|")) {
                properties.remove(generator);
            }
        }
        // EclipseLink would log an error for dropping from the empty database.
        properties.replace(ACTION, "drop-and-create", "create");
        properties.putIfAbsent("eclipselink.logging.level", "WARNING");
        properties.setProperty("eclipselink.target-server", EclipseLinkTransactions.class.getName());
        properties.setProperty("eclipselink.weaving", "false");
        properties.setProperty("eclipselink.deploy-on-startup", "true");
        // As text, since the class cannot be loaded without Hibernate.
        properties.setProperty(
                "hibernate.transaction.jta.platform", UnitSettings.class.getPackageName() + ".HibernateTransactions");
        for (String key : config.getPropertyNames()) {
            if (JPA.matcher(key).matches() && !ENVIRONMENT.matcher(key).matches()) {
                config.getOptionalValue(key, String.class).ifPresent(value -> properties.setProperty(key, value));
            }
        }
        if (tables.schemasAreDatabases()) {
            properties.remove("hibernate.default_schema");
            properties.remove("hibernate.default_catalog");
        }
        provider = find(properties.getProperty(PROVIDER));
        boolean eclipseLink = provider.getClass().getName().equals(ECLIPSELINK);
        // The server's provider need not be the test's, and neither reads the other's setting.
        properties.remove(eclipseLink ? OF_HIBERNATE : OF_ECLIPSELINK);
        defaultSchema = !tables.migrated() && GENERATORS.stream().noneMatch(properties::containsKey);
        if (defaultSchema) {
            properties.setProperty(ACTION, "create");
            properties.setProperty(CREATE_SCHEMAS, "true");
        }
        boolean createsSchemas = !tables.migrated() && !tables.schemasAreDatabases() && derivesTables();
        if (createsSchemas) {
            properties.putIfAbsent(CREATE_SCHEMAS, "true");
        }
        needsSchemas = createsSchemas && eclipseLink && !properties.containsKey(GENERATION + "create-database-schemas");
    }

    private boolean derivesTables() {
        return !properties.containsKey(GENERATION + "create-script-source") && !"none".equals(properties.get(ACTION));
    }

    /** Whether the kit has to create the entities' schemas, since EclipseLink ignores the standard setting for that. */
    boolean needsSchemas() {
        return needsSchemas;
    }

    Properties properties() {
        return properties;
    }

    /** Whether the unit has neither migrations nor schema generation of its own, so that its tables are derived from the entities. */
    boolean hasDefaultSchema() {
        return defaultSchema;
    }

    PersistenceProvider provider() {
        return provider;
    }

    /** The one that is named, or else one that the user has added, or else EclipseLink. */
    private static PersistenceProvider find(@Nullable String named) {
        return ServiceLoader.load(PersistenceProvider.class).stream()
                .filter(each -> named == null || each.type().getName().equals(named))
                .min(Comparator.comparing(each -> each.type().getName().equals(ECLIPSELINK)))
                .orElseThrow(() -> new OutboxConfigurationException("The persistence provider " + named
                        + " is not on the class path. Add it as a test dependency."))
                .get();
    }
}
