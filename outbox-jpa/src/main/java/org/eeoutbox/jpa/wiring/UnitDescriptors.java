package org.eeoutbox.jpa.wiring;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.host.HostLoaders;
import org.jspecify.annotations.NullMarked;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Reads the units in the application's persistence.xml files, and words the advice about the outbox's mapping file. */
@NullMarked
public final class UnitDescriptors {

    /** Where an archive declares its units. */
    public static final String FILE = "META-INF/persistence.xml";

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

    /** Returns the {@code persistence-unit} elements that a class loader sees. Each document's URI is that of its file. */
    public static List<Element> all(ClassLoader loader) {
        try {
            return Collections.list(loader.getResources(FILE)).stream()
                    .flatMap(url -> elements(parse(url), "persistence-unit"))
                    .toList();
        } catch (IOException e) {
            throw new OutboxConfigurationException(FILE + " cannot be read.", e);
        }
    }

    /** Returns the texts of a unit's elements with a name. */
    public static List<String> texts(Element unit, String tag) {
        return elements(unit, tag)
                .map(element -> element.getTextContent().strip())
                .toList();
    }

    /** Returns a unit's properties. */
    public static Map<String, String> properties(Element unit) {
        Map<String, String> properties = new HashMap<>();
        elements(unit, "property")
                .forEach(each -> properties.put(each.getAttribute("name"), each.getAttribute("value")));
        return properties;
    }

    private static Stream<Element> elements(Element parent, String tag) {
        NodeList nodes = parent.getElementsByTagNameNS("*", tag);
        return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i));
    }

    private static Element parse(URL url) {
        try (InputStream in = url.openStream()) {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
            factory.setNamespaceAware(true);
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            Document document = factory.newDocumentBuilder().parse(in);
            document.setDocumentURI(url.toString());
            return document.getDocumentElement();
        } catch (IOException | SAXException | ParserConfigurationException e) {
            throw new OutboxConfigurationException(url + " cannot be read: " + e.getMessage(), e);
        }
    }
}
