package org.eeoutbox.jpa.wiring;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.host.HostLoaders;
import org.jspecify.annotations.NullMarked;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Reads the units in the application's persistence.xml files, and words the advice about the outbox's mapping file. */
@NullMarked
public final class UnitDescriptors {

    /** What makes the outbox a part of a unit. */
    public static final String MAPPING_FILE = "META-INF/outbox-orm.xml";

    private static final String NONE = "No persistence unit of the application includes the outbox.";
    private static final String WRITE =
            " Write <mapping-file>" + MAPPING_FILE + "</mapping-file> into exactly one <persistence-unit> of ";
    private static final String FIX_IN_EJB_JAR = WRITE
            + "the EJB jar's META-INF/persistence.xml. Then rebuild that jar with 'mvn clean package', since"
            + " outbox-starter-ear generates classes for that unit.";

    private UnitDescriptors() {}

    /** Describes the problem of an application in which no unit includes the outbox. */
    public static String missing() {
        return NONE + fix();
    }

    /** Says where the mapping file belongs in this kind of archive. The text begins with a space. */
    public static String fix() {
        return HostLoaders.of(UnitDescriptors.class).isPresent()
                ? FIX_IN_EJB_JAR
                : WRITE + "META-INF/persistence.xml." + ModuleExtension.earAdvice();
    }

    /** Describes the problem of an EAR whose modules have persistence units, none of which includes the outbox. */
    static Optional<String> missingInEar(Collection<ClassLoader> modules) {
        List<Element> units =
                modules.stream().flatMap(module -> all(module).stream()).toList();
        return units.isEmpty() || units.stream().anyMatch(UnitDescriptors::includesOutbox)
                ? Optional.empty()
                : Optional.of(NONE + FIX_IN_EJB_JAR);
    }

    /** Whether a unit names the mapping file. */
    public static boolean includesOutbox(Element unit) {
        return texts(unit, "mapping-file").contains(MAPPING_FILE);
    }

    /** Returns the {@code persistence-unit} elements that a class loader sees. */
    public static List<Element> all(ClassLoader loader) {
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

    /** Returns the texts of a unit's elements with a name. */
    public static List<String> texts(Element unit, String tag) {
        List<String> texts = new ArrayList<>();
        NodeList elements = unit.getElementsByTagNameNS("*", tag);
        for (int i = 0; i < elements.getLength(); i++) {
            texts.add(elements.item(i).getTextContent().strip());
        }
        return texts;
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
}
