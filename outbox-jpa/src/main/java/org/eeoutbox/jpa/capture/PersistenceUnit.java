package org.eeoutbox.jpa.capture;

import static org.eeoutbox.jpa.wiring.UnitDescriptors.all;
import static org.eeoutbox.jpa.wiring.UnitDescriptors.includesOutbox;
import static org.eeoutbox.jpa.wiring.UnitDescriptors.properties;
import static org.eeoutbox.jpa.wiring.UnitDescriptors.texts;

import java.util.List;
import java.util.Optional;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.host.Packaging;
import org.eeoutbox.internal.persistence.GenerationSettings;
import org.eeoutbox.jpa.wiring.UnitDescriptors;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;

/**
 * The unit that the outbox is a part of. On a server, the application's persistence.xml describes it (Jakarta Persistence 3.1, section
 * 8.2.1).
 *
 * @param name the unit's name
 * @param dataSource the host's name for its JTA data source; on a server a JNDI name, which is the platform's default if the unit names none
 * @param generatesTables whether the provider creates or drops the tables of entities
 * @param namesTenantResolver whether it has Hibernate's property for that
 * @param mapsEntity whether it includes the outbox's mapping file; otherwise all events are written with SQL statements
 */
public record PersistenceUnit(
        String name, String dataSource, boolean generatesTables, boolean namesTenantResolver, boolean mapsEntity) {

    /** What adds the outbox's entity to a unit. */
    public static final String MAPPING_FILE = UnitDescriptors.MAPPING_FILE;

    private static final String DEFAULT_DATA_SOURCE = "java:comp/DefaultDataSource";

    /** Finds the one unit that includes the outbox's mapping file, or else a WAR's only unit, and checks that it can serve. */
    static PersistenceUnit find(ClassLoader loader) {
        List<Element> declared = all(loader);
        List<Element> units =
                declared.stream().filter(UnitDescriptors::includesOutbox).toList();
        if (units.isEmpty()) {
            return withoutMappingFile(declared);
        }
        if (units.size() > 1) {
            throw new OutboxConfigurationException(units.size()
                    + " persistence units of the application include the outbox: "
                    + units.stream().map(unit -> unit.getAttribute("name")).toList() + "." + UnitDescriptors.fix());
        }
        return checked(units.get(0));
    }

    /**
     * Only the entity could prove that the server has injected the right one of several units, and an EAR may have units
     * that this module does not see.
     */
    private static PersistenceUnit withoutMappingFile(List<Element> declared) {
        if (declared.size() != 1 || Packaging.isInEar(PersistenceUnit.class)) {
            throw new OutboxConfigurationException(UnitDescriptors.missing());
        }
        Element only = declared.get(0);
        PersistenceUnit unit = checked(only);
        if (new GenerationSettings(properties(only)).dropsTables()) {
            throw new OutboxConfigurationException(UnitDescriptors.missing() + " The unit '" + unit.name()
                    + "' drops its tables, and without that line its pending events would outlive their data.");
        }
        return unit;
    }

    /** Names one of the application's other JTA units. */
    static Optional<String> other(ClassLoader loader) {
        return all(loader).stream()
                .filter(unit ->
                        !includesOutbox(unit) && !"RESOURCE_LOCAL".equals(unit.getAttribute("transaction-type")))
                .map(unit -> unit.getAttribute("name"))
                .findFirst();
    }

    /** Throws if the provider's exception or metamodel shows that it is OpenJPA. */
    void refuseOpenJpa(Object ofProvider, @Nullable RuntimeException failure) {
        if (ofProvider.getClass().getName().startsWith("org.apache.openjpa.")) {
            throw new OutboxConfigurationException(
                    "The persistence unit '" + name + "' runs on OpenJPA, which the outbox does not support."
                            + " Add EclipseLink to the server, and write"
                            + " <provider>org.eclipse.persistence.jpa.PersistenceProvider</provider> into the unit.",
                    failure);
        }
    }

    private static PersistenceUnit checked(Element unit) {
        String name = unit.getAttribute("name");
        if ("RESOURCE_LOCAL".equals(unit.getAttribute("transaction-type"))) {
            throw new OutboxConfigurationException("The persistence unit '" + name + "' is RESOURCE_LOCAL; the outbox"
                    + " needs a unit with transaction-type=\"JTA\".");
        }
        GenerationSettings generation = new GenerationSettings(properties(unit));
        boolean mapsEntity = includesOutbox(unit);
        if (mapsEntity
                && generation.hibernateUpdates()
                && PersistenceUnit.class.getResource("/org/eeoutbox/hibernate/HibernateIntegrator.class") == null) {
            throw new OutboxConfigurationException("The persistence unit '" + name + "' lets Hibernate update tables,"
                    + " which would alter outbox_event. Add org.eeoutbox:outbox-hibernate, or use a starter.");
        }
        List<String> sources = texts(unit, "jta-data-source");
        return new PersistenceUnit(
                name,
                sources.isEmpty() || sources.get(0).isEmpty() ? DEFAULT_DATA_SOURCE : sources.get(0),
                generation.generatesTables(),
                properties(unit).containsKey("hibernate.tenant_identifier_resolver"),
                mapsEntity);
    }
}
