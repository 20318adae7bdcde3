package org.eeoutbox.tests.enterprise;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eeoutbox.lab.Maven;

/** examples/enterprise, built by its own poms against the working tree's jars, and the layouts derived from it. */
record Enterprise(Path ear, Path repository) {
    static final String CORE = "core.jar";
    static final String CONFIG = "META-INF/microprofile-config.properties";
    static final String UNIT = "META-INF/persistence.xml";
    static final String OUTBOX_UNIT = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="outbox">
                <jta-data-source>jdbc/shop</jta-data-source>
                <mapping-file>META-INF/outbox-orm.xml</mapping-file>
              </persistence-unit>
            </persistence>
            """;

    private static final Path CHECKOUT = Path.of("../../..").toAbsolutePath().normalize();
    private static final String VERSION = System.getProperty("outbox.tests.version");
    private static final Pattern MODULE = Pattern.compile("<artifactId>([^<]+)");
    private static final String KAFKA = ".*(kafka|zstd|lz4|snappy|slf4j).*";
    private static final String JMS = ".*outbox-jms.*";

    static Enterprise build(Path directory) throws IOException {
        Maven maven = Maven.withoutOutbox(directory.resolve("repository"));
        Path example = CHECKOUT.resolve("examples/enterprise");
        Path copy = directory.resolve("enterprise");
        Files.walkFileTree(CHECKOUT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path each, BasicFileAttributes attributes) {
                String skipped = each.startsWith(example) ? "target" : "target|src|\\..*";
                return !each.equals(CHECKOUT) && each.getFileName().toString().matches(skipped)
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (file.startsWith(example)) {
                    copy(file, copy.resolve(example.relativize(file)));
                } else if (file.endsWith("pom.xml")) {
                    install(file, maven.repository());
                }
                return FileVisitResult.CONTINUE;
            }
        });
        maven.run(copy, "package", "-Pjms,kafka");
        return new Enterprise(copy.resolve("ear/target/enterprise.ear"), maven.repository());
    }

    /** The running build has packaged its modules, but need not have installed them. */
    private static void install(Path pom, Path repository) throws IOException {
        Matcher module = MODULE.matcher(Files.readString(pom).replaceFirst("(?s)<parent>.*?</parent>", ""));
        if (module.find() && module.group(1).contains("outbox-")) {
            copy(pom, file(repository, module.group(1), ".pom"));
            for (String suffix : new String[] {".jar", "-ear.jar"}) {
                Path installed = file(repository, module.group(1), suffix);
                Path built = pom.resolveSibling("target").resolve(installed.getFileName());
                if (Files.exists(built)) {
                    copy(built, installed);
                }
            }
        }
    }

    private static Path file(Path repository, String module, String suffix) {
        return repository.resolve(Path.of("org/eeoutbox", module, VERSION, module + "-" + VERSION + suffix));
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to.getParent());
        Files.copy(from, to);
    }

    /** Adds the test kit and a class {@code OrdersTest} to the EJB jar's project, and returns Surefire's report. */
    String runTest(String source) throws IOException {
        Path core = ear.resolve("../../../core").normalize();
        String kit = "<dependency><groupId>org.eeoutbox</groupId><artifactId>outbox-testing</artifactId><version>"
                + VERSION + "</version><scope>test</scope></dependency>";
        Path pom = core.resolve("pom.xml");
        Files.writeString(pom, Files.readString(pom).replaceFirst("</dependencies>", kit + "$0"));
        Files.writeString(Files.createDirectories(core.resolve("src/test/java")).resolve("OrdersTest.java"), source);
        new Maven(repository).run(core, "test");
        return Files.readString(core.resolve("target/surefire-reports/OrdersTest.txt"));
    }

    /** As it is without the Maven profiles. */
    Archive local(String settings) throws IOException {
        return configured(settings).without(KAFKA).without(JMS);
    }

    Archive withJms(String settings) throws IOException {
        return configured(settings).without(KAFKA);
    }

    Archive withKafka(String settings) throws IOException {
        return configured(settings).without(JMS);
    }

    /** As if the EJB jar depended on a starter for WARs. */
    Archive withWarStarterInLib(Archive ear) throws IOException {
        return withoutGeneratedClasses(ear)
                .with("lib/outbox-jpa.jar", jar("outbox-jpa"))
                .with("lib/outbox-ejb-relay.jar", jar("outbox-ejb-relay"));
    }

    /** The variant without a classifier. */
    byte[] jar(String module) throws IOException {
        return Files.readAllBytes(file(repository, module, ".jar"));
    }

    /** Moves all of the outbox but its API from lib into WARs, and drops the console. The unit stays in the EJB jar. */
    Archive withOutboxIn(Archive ear, String... wars) throws IOException {
        Map<String, byte[]> jars = withWarStarterInLib(ear).take("lib/outbox-(?!api).*|lib/" + KAFKA);
        ear.module("office.war", war -> war.without("WEB-INF/lib/.*"));
        for (String name : wars) {
            ear.module(name, war -> jars.forEach((path, jar) -> war.with("WEB-INF/" + path, jar)));
        }
        return ear;
    }

    /** The same, and each of those WARs gets the outbox's unit. */
    Archive withOutboxAndUnitIn(Archive ear, String... wars) throws IOException {
        withOutboxIn(ear, wars).module(CORE, Enterprise::removeMappingFile);
        for (String name : wars) {
            ear.module(name, war -> war.with("WEB-INF/classes/" + UNIT, OUTBOX_UNIT));
        }
        return ear;
    }

    static void removeMappingFile(Archive core) {
        core.text(UNIT, text -> text.replaceAll("<mapping-file>.*", ""));
    }

    static Archive withoutGeneratedClasses(Archive ear) {
        return ear.module(CORE, core -> core.without("org/.*"));
    }

    private Archive configured(String settings) throws IOException {
        return Archive.read(ear).module(CORE, core -> core.text(CONFIG, text -> text + settings));
    }
}
