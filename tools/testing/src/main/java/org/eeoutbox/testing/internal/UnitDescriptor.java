package org.eeoutbox.testing.internal;

import jakarta.persistence.Converter;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.SharedCacheMode;
import jakarta.persistence.ValidationMode;
import jakarta.persistence.spi.PersistenceUnitInfo;
import jakarta.persistence.spi.PersistenceUnitTransactionType;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** One unit of a persistence.xml, with the URL of the directory or jar that holds it. */
record UnitDescriptor(URL root, Element xml) {
    static final String FILE = "META-INF/persistence.xml";

    static List<UnitDescriptor> all(ClassLoader loader) throws IOException {
        List<UnitDescriptor> units = new ArrayList<>();
        for (URL url : Collections.list(loader.getResources(FILE))) {
            URL root = URI.create(url.toString().replaceAll("^jar:|(!/)?" + FILE + "$", ""))
                    .toURL();
            elements(parse(url), "persistence-unit").forEach(unit -> units.add(new UnitDescriptor(root, unit)));
        }
        return units;
    }

    private static Element parse(URL url) throws IOException {
        try (InputStream in = url.openStream()) {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            return factory.newDocumentBuilder().parse(in).getDocumentElement();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("Cannot parse " + url + ": " + e.getMessage(), e);
        }
    }

    private static Stream<Element> elements(Element parent, String tag) {
        NodeList nodes = parent.getElementsByTagNameNS("*", tag);
        return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i));
    }

    Stream<String> texts(String tag) {
        return elements(xml, tag).map(element -> element.getTextContent().strip());
    }

    String name() {
        return xml.getAttribute("name");
    }

    boolean hasOutbox() {
        return texts("mapping-file").anyMatch("META-INF/outbox-orm.xml"::equals);
    }

    Properties properties() {
        Properties properties = new Properties();
        elements(xml, "property")
                .forEach(each -> properties.setProperty(each.getAttribute("name"), each.getAttribute("value")));
        return properties;
    }

    /** What a server hands to the provider. */
    PersistenceUnitInfo info(DataSource source, Properties properties, List<Class<?>> application) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        boolean jta = !xml.getAttribute("transaction-type").equals("RESOURCE_LOCAL");
        return Proxies.of(PersistenceUnitInfo.class, (method, arguments) -> switch (method.getName()) {
            case "getPersistenceUnitName" -> name();
            case "getPersistenceUnitRootUrl" -> root;
            case "getPersistenceXMLSchemaVersion" -> "3.0";
            case "getTransactionType" ->
                jta ? PersistenceUnitTransactionType.JTA : PersistenceUnitTransactionType.RESOURCE_LOCAL;
            case "getJtaDataSource" -> jta ? source : null;
            case "getNonJtaDataSource" -> jta ? null : source;
            case "getMappingFileNames" -> texts("mapping-file").toList();
            case "getManagedClassNames" -> managedClasses(application);
            case "excludeUnlistedClasses" -> true;
            case "getJarFileUrls" -> List.of();
            case "getSharedCacheMode" ->
                SharedCacheMode.valueOf(texts("shared-cache-mode").findFirst().orElse("UNSPECIFIED"));
            case "getValidationMode" ->
                ValidationMode.valueOf(texts("validation-mode").findFirst().orElse("AUTO"));
            case "getProperties" -> properties;
            case "getClassLoader", "getNewTempClassLoader" -> loader;
            default -> null;
        });
    }

    private List<String> managedClasses(List<Class<?>> application) {
        boolean scan = texts("exclude-unlisted-classes").allMatch("false"::equals);
        Stream<String> found =
                application.stream().filter(type -> scan && isManaged(type)).map(Class::getName);
        return Stream.concat(texts("class"), found).distinct().toList();
    }

    private static boolean isManaged(Class<?> type) {
        return Stream.of(Entity.class, Embeddable.class, MappedSuperclass.class, Converter.class)
                .anyMatch(type::isAnnotationPresent);
    }
}
