package org.eeoutbox.jpa.capture;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.persistence.GenerationSettings;
import org.eeoutbox.jpa.wiring.ModuleExtension;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * The unit that the outbox is a part of. On a server, the application's persistence.xml describes it (Jakarta Persistence 3.1, section
 * 8.2.1).
 *
 * @param name the unit's name
 * @param dataSource the host's name for its JTA data source; on a server a JNDI name, which is the platform's default if the unit names none
 * @param generatesTables whether the provider creates or drops the tables of entities
 * @param namesTenantResolver whether it has Hibernate's property for that
 */
public record PersistenceUnit(String name, String dataSource, boolean generatesTables, boolean namesTenantResolver) {

    /** What makes the outbox a part of a unit. */
    public static final String MAPPING_FILE = "META-INF/outbox-orm.xml";

    private static final String DEFAULT_DATA_SOURCE = "java:comp/DefaultDataSource";

    /** Finds the one unit that includes the outbox's mapping file, and checks that it can serve. */
    static PersistenceUnit find(ClassLoader loader) {
        List<Element> units =
                all(loader).stream().filter(PersistenceUnit::includesOutbox).toList();
        if (units.size() != 1) {
            throw new OutboxConfigurationException((units.isEmpty()
                            ? "No persistence unit of the application includes the outbox."
                            : units.size() + " persistence units of the application include the outbox: "
                                    + units.stream()
                                            .map(unit -> unit.getAttribute("name"))
                                            .toList() + ".")
                    + " Write <mapping-file>" + MAPPING_FILE
                    + "</mapping-file> into exactly one <persistence-unit> of META-INF/persistence.xml. "
                    + ModuleExtension.EAR_SETUP);
        }
        return checked(units.get(0));
    }

    /** Names one of the application's other JTA units. */
    static Optional<String> other(ClassLoader loader) {
        return all(loader).stream()
                .filter(unit ->
                        !includesOutbox(unit) && !"RESOURCE_LOCAL".equals(unit.getAttribute("transaction-type")))
                .map(unit -> unit.getAttribute("name"))
                .findFirst();
    }

    /** Explains a failure to use the unit, if the provider's exception or metamodel shows that it is OpenJPA. */
    void refuseOpenJpa(Object ofProvider, RuntimeException failure) {
        if (ofProvider.getClass().getName().startsWith("org.apache.openjpa.")) {
            throw new OutboxConfigurationException(
                    "The persistence unit '" + name + "' runs on OpenJPA, which cannot read the outbox's mapping file."
                            + " Add EclipseLink to the server, and write"
                            + " <provider>org.eclipse.persistence.jpa.PersistenceProvider</provider> into the unit.",
                    failure);
        }
    }

    private static boolean includesOutbox(Element unit) {
        return texts(unit, "mapping-file").contains(MAPPING_FILE);
    }

    private static List<Element> all(ClassLoader loader) {
        List<Element> units = new ArrayList<>();
        try {
            for (URL url : Collections.list(loader.getResources("META-INF/persistence.xml"))) {
                NodeList elements = parse(url).getElementsByTagNameNS("*", "persistence-unit");
                for (int i = 0; i < elements.getLength(); i++) {
                    units.add((Element) elements.item(i));
                }
            }
        } catch (IOException | SAXException | ParserConfigurationException e) {
            throw new OutboxConfigurationException("META-INF/persistence.xml cannot be read.", e);
        }
        return units;
    }

    private static PersistenceUnit checked(Element unit) {
        String name = unit.getAttribute("name");
        if ("RESOURCE_LOCAL".equals(unit.getAttribute("transaction-type"))) {
            throw new OutboxConfigurationException("The persistence unit '" + name + "' is RESOURCE_LOCAL; the outbox"
                    + " needs a unit with transaction-type=\"JTA\".");
        }
        GenerationSettings generation = new GenerationSettings(properties(unit));
        if (generation.hibernateUpdates()
                && PersistenceUnit.class.getResource("/org/eeoutbox/hibernate/HibernateIntegrator.class") == null) {
            throw new OutboxConfigurationException("The persistence unit '" + name + "' lets Hibernate update tables,"
                    + " which would alter outbox_event. Add org.eeoutbox:outbox-hibernate, or use a starter.");
        }
        List<String> sources = texts(unit, "jta-data-source");
        return new PersistenceUnit(
                name,
                sources.isEmpty() || sources.get(0).isEmpty() ? DEFAULT_DATA_SOURCE : sources.get(0),
                generation.generatesTables(),
                properties(unit).containsKey("hibernate.tenant_identifier_resolver"));
    }

    private static Element parse(URL url) throws IOException, SAXException, ParserConfigurationException {
        DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
        factory.setNamespaceAware(true);
        factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
        factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
        try (InputStream in = url.openStream()) {
            return factory.newDocumentBuilder().parse(in).getDocumentElement();
        }
    }

    private static List<String> texts(Element unit, String tag) {
        List<String> texts = new ArrayList<>();
        NodeList elements = unit.getElementsByTagNameNS("*", tag);
        for (int i = 0; i < elements.getLength(); i++) {
            texts.add(elements.item(i).getTextContent().strip());
        }
        return texts;
    }

    private static Map<String, String> properties(Element unit) {
        Map<String, String> properties = new HashMap<>();
        NodeList elements = unit.getElementsByTagNameNS("*", "property");
        for (int i = 0; i < elements.getLength(); i++) {
            Element property = (Element) elements.item(i);
            properties.put(property.getAttribute("name"), property.getAttribute("value"));
        }
        return properties;
    }
}
