package org.eeoutbox.jpa;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.lab.Command;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application that has hibernate-jpamodelgen as a provided dependency, compiled with Maven's class paths. */
class MetamodelGeneratorIT {

    @TempDir
    Path directory;

    @Test
    void onlyTheApplicationsOwnMetamodelIsGenerated() throws Exception {
        assertThat(compile("compile")).doesNotContain("EventRow");

        assertThat(directory.resolve("classes/shop/Member_.class")).exists();
        assertThat(directory.resolve("classes/org")).doesNotExist();
    }

    /** Tests are compiled with the runtime dependencies too. */
    @Test
    void theMappingFileCausesNoWarning() throws Exception {
        assertThat(compile("compile", "runtime")).doesNotContain("EventRow");
    }

    /** Returns javac's output. */
    private String compile(String... scopes) throws Exception {
        Path classes = directory.resolve("classes");
        Files.writeString(Files.createDirectories(classes.resolve("META-INF")).resolve("persistence.xml"), """
                <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
                  <persistence-unit name="shop">
                    <mapping-file>META-INF/outbox-orm.xml</mapping-file>
                  </persistence-unit>
                </persistence>
                """);
        Path source = Files.writeString(directory.resolve("Member.java"), """
                package shop;

                @jakarta.persistence.Entity
                public class Member {
                    @jakarta.persistence.Id long id;
                    transient org.eeoutbox.jpa.EventRow lastEvent;
                }
                """);
        // In this JVM, the processor would also see the test's own class path.
        return Command.run(
                directory,
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "javac").toString(),
                        "-processor",
                        "org.hibernate.processor.HibernateProcessor",
                        "-cp",
                        classes + File.pathSeparator + classPath(scopes),
                        "-d",
                        classes.toString(),
                        source.toString()));
    }

    /** This module, its dependencies of the given scopes, and the libraries among which the processor is. */
    private static String classPath(String... scopes) throws Exception {
        Path module = Path.of(EventRow.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        List<String> dependencies = Stream.of(scopes)
                .map(scope -> System.getProperty("outbox.tests.classpath." + scope))
                .toList();
        List<String> libraries = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> new File(entry).getName().matches("(?!outbox-).*\\.jar"))
                .toList();
        return Stream.of(List.of(module.toString()), dependencies, libraries)
                .flatMap(List::stream)
                .collect(Collectors.joining(File.pathSeparator));
    }
}
