package org.eeoutbox.testing.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.persistence.spi.PersistenceUnitInfo;
import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.net.URL;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eeoutbox.OutboxConfigurationException;
import org.junit.platform.commons.support.ReflectionSupport;

/** The schemas and catalogs that a persistence unit's annotations and mapping files name. */
final class MappedSchemas {
    private static final Pattern IN_XML = Pattern.compile(
            "(?:<(?:\\w+:)?(?:schema|catalog)>\\s*|\\s(?:schema|catalog)\\s*=\\s*[\"']|table\\s+name\\s*=\\s*[\"'](?=[^\"']*\\.))([^<\"'\\s.]+)");

    /** For each name, the first class or file that has it. */
    private final Map<String, String> places = new LinkedHashMap<>();

    MappedSchemas(PersistenceUnitInfo unit) throws IOException {
        for (String name : unit.getManagedClassNames()) {
            Deployment.load(name).ifPresent(type -> Annotations.within(type).forEach(each -> collect(each, name)));
        }
        List<String> files = new ArrayList<>(unit.getMappingFileNames());
        files.addAll(List.of("META-INF/orm.xml", "META-INF/eclipselink-orm.xml"));
        for (String file : files) {
            for (URL url : Collections.list(unit.getClassLoader().getResources(file))) {
                try (InputStream in = url.openStream()) {
                    Matcher named =
                            IN_XML.matcher(new String(in.readAllBytes(), UTF_8).replaceAll("(?s)<!--.*?-->", ""));
                    while (named.find()) {
                        places.putIfAbsent(named.group(1), file);
                    }
                }
            }
        }
    }

    private void collect(Annotation annotation, String owner) {
        Class<?> type = annotation.annotationType();
        if (!type.getName().matches("jakarta\\.persistence\\.\\w*(Table|Generator)")) {
            return;
        }
        for (Method element : type.getDeclaredMethods()) {
            String value = String.valueOf(ReflectionSupport.invokeMethod(element, annotation));
            if (element.getName().matches("schema|catalog") && !value.isEmpty()) {
                places.putIfAbsent(value, owner);
            }
            boolean namesTable =
                    element.getName().matches(type.getName().endsWith("Table") ? "name" : "table|sequenceName");
            if (namesTable && value.contains(".")) {
                places.putIfAbsent(value.substring(0, value.indexOf('.')), owner);
            }
        }
    }

    /** Creates the schemas that do not exist yet. A name that is no SQL identifier is left for the provider to report. */
    void createIn(Database database) throws SQLException {
        for (String name : places.keySet()) {
            if (name.matches("\\p{L}[\\p{L}\\w]*|\"[^\"]+\"")) {
                database.execute("CREATE SCHEMA IF NOT EXISTS " + name);
            }
        }
    }

    /**
     * On MySQL and MariaDB, a schema is another database of the server, in which the provider would create, fill or drop tables.
     * A {@link ScratchUser} would be denied that, and this says why.
     */
    void refuseAny() {
        places.forEach((database, place) -> {
            throw new OutboxConfigurationException(
                    place + " maps a table to '" + database + "'. On MySQL and MariaDB that"
                            + " is another database, which the test would change. Remove that name from the mapping, and let the"
                            + " data source's URL select the database.");
        });
    }
}
