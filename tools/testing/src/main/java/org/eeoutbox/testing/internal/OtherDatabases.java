package org.eeoutbox.testing.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.persistence.spi.PersistenceUnitInfo;
import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eeoutbox.OutboxConfigurationException;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Refuses a mapping that names a schema or catalog on MySQL and MariaDB. That is another database of the server, in which the
 * provider would create, fill or drop tables. It protects the tests that older sets of defaults run without a {@link ScratchUser}.
 */
final class OtherDatabases {
    private static final Pattern IN_XML = Pattern.compile(
            "(?:<(?:\\w+:)?(?:schema|catalog)>\\s*|\\s(?:schema|catalog)\\s*=\\s*[\"']|table\\s+name\\s*=\\s*[\"'](?=[^\"']*\\.))([^<\"'\\s.]+)");

    private OtherDatabases() {}

    static void refuseIn(PersistenceUnitInfo unit) throws IOException {
        for (String name : unit.getManagedClassNames()) {
            Deployment.load(name).ifPresent(type -> Annotations.within(type).forEach(each -> refuseIn(each, name)));
        }
        List<String> files = new ArrayList<>(unit.getMappingFileNames());
        files.addAll(List.of("META-INF/orm.xml", "META-INF/eclipselink-orm.xml"));
        for (String file : files) {
            for (URL url : Collections.list(unit.getClassLoader().getResources(file))) {
                try (InputStream in = url.openStream()) {
                    Matcher named =
                            IN_XML.matcher(new String(in.readAllBytes(), UTF_8).replaceAll("(?s)<!--.*?-->", ""));
                    if (named.find()) {
                        throw refusal(file, named.group(1));
                    }
                }
            }
        }
    }

    private static void refuseIn(Annotation annotation, String owner) {
        Class<?> type = annotation.annotationType();
        if (!type.getName().matches("jakarta\\.persistence\\.\\w*(Table|Generator)")) {
            return;
        }
        for (Method element : type.getDeclaredMethods()) {
            String value = String.valueOf(ReflectionSupport.invokeMethod(element, annotation));
            if (element.getName().matches("schema|catalog") && !value.isEmpty()) {
                throw refusal(owner, value);
            }
            boolean namesTable =
                    element.getName().matches(type.getName().endsWith("Table") ? "name" : "table|sequenceName");
            if (namesTable && value.contains(".")) {
                throw refusal(owner, value.substring(0, value.indexOf('.')));
            }
        }
    }

    private static OutboxConfigurationException refusal(String place, String database) {
        return new OutboxConfigurationException(place + " maps a table to '" + database + "'. On MySQL and MariaDB that"
                + " is another database, which the test would change. Remove that name from the mapping, and let the"
                + " data source's URL select the database.");
    }
}
