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
import java.net.URI;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.jpa.wiring.UnitDescriptors;
import org.w3c.dom.Element;

/** Presents a unit that {@link UnitDescriptors} has read to the provider. Its root is the directory or jar that holds it. */
record UnitDescriptor(URL root, Element xml) {

    static List<UnitDescriptor> all(ClassLoader loader) throws IOException {
        List<UnitDescriptor> units = new ArrayList<>();
        for (Element unit : UnitDescriptors.all(loader)) {
            String root =
                    unit.getOwnerDocument().getDocumentURI().replaceAll("^jar:|(!/)?" + UnitDescriptors.FILE + "$", "");
            units.add(new UnitDescriptor(URI.create(root).toURL(), unit));
        }
        return units;
    }

    Stream<String> texts(String tag) {
        return UnitDescriptors.texts(xml, tag).stream();
    }

    String name() {
        return xml.getAttribute("name");
    }

    boolean hasOutbox() {
        return UnitDescriptors.includesOutbox(xml);
    }

    Properties properties() {
        Properties properties = new Properties();
        properties.putAll(UnitDescriptors.properties(xml));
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
