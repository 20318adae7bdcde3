package org.eeoutbox.tests.production;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.War;
import org.eeoutbox.tests.production.app.Api;
import org.eeoutbox.tests.production.app.Login;
import org.eeoutbox.tests.production.app.OrderChanged;

/** Assembles an application that brings its own data source. */
record ShopWar(String name, String jdbcUrl, String config, List<Class<?>> classes) {

    private static final Path LIBRARIES = Path.of("target/libraries.war");

    Path forPayara(Path directory) throws IOException {
        boolean console = classes.contains(Login.class);
        String validation = """
<property><name>fish.payara.is-connection-validation-required</name><value>true</value></property>
<property><name>fish.payara.connection-validation-method</name><value>custom-validation</value></property>
<property><name>fish.payara.validation-classname</name>
  <value>org.glassfish.api.jdbc.validation.PostgresConnectionValidation</value></property>""";
        return build(directory, validation, jar -> console || !jar.startsWith("outbox-console"))
                .path();
    }

    /** For a server that has Reactive Messaging, and no PostgreSQL driver. */
    Path forOthers(Path directory) throws IOException {
        return build(
                        directory,
                        "",
                        jar -> jar.matches(
                                "(outbox-(?!smallrye|starter|console)|uuid-creator|slf4j-api|kafka-clients).*"))
                .withLibrary(Classpath.jar("org.postgresql.Driver"))
                .path();
    }

    private War build(Path directory, String poolProperties, Predicate<String> libraries) throws IOException {
        War war = War.create(directory.resolve(name + ".war"))
                .withLibrariesOf(LIBRARIES, libraries)
                .withClass(Api.class)
                .withClass(OrderChanged.class)
                .withResource("META-INF/microprofile-config.properties", config)
                .withResource("META-INF/persistence.xml", """
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
  <persistence-unit name="shop">
    <jta-data-source>java:app/jdbc/shop</jta-data-source>
    <mapping-file>META-INF/outbox-orm.xml</mapping-file>
  </persistence-unit>
</persistence>""")
                .withFile("WEB-INF/web.xml", """
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
  <data-source>
    <name>java:app/jdbc/shop</name>
    <class-name>org.postgresql.ds.PGSimpleDataSource</class-name>
    <url>%s</url>
    <user>postgres</user>
    <password>postgres</password>
    %s
    <isolation-level>TRANSACTION_READ_COMMITTED</isolation-level>
  </data-source>
</web-app>""".formatted(jdbcUrl.replace("&", "&amp;"), poolProperties));
        for (Class<?> type : classes) {
            war.withClass(type);
        }
        return war;
    }
}
