package org.eeoutbox.tests.production;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.eeoutbox.lab.War;
import org.eeoutbox.tests.production.app.Api;
import org.eeoutbox.tests.production.app.Login;
import org.eeoutbox.tests.production.app.OrderChanged;

/** Assembles an application for one of the servers. */
record ShopWar(String name, String jdbcUrl, String config, List<Class<?>> classes) {

    private static final Path LIBRARIES = Path.of("target/libraries.war");

    /** A Payara Micro that has the driver, and takes these WARs while it runs. */
    static PayaraMicroBuilder payara(Path directory) {
        return PayaraMicro.builder()
                .quickStart()
                .directory(directory.resolve("payara"))
                .library(DatabaseProduct.POSTGRESQL.driverJar())
                .autodeploy();
    }

    Path forPayara(Path directory) throws IOException {
        boolean console = classes.contains(Login.class);
        return withDataSource(build(directory, jar -> console || !jar.startsWith("outbox-console")), """
<property><name>fish.payara.is-connection-validation-required</name><value>true</value></property>
<property><name>fish.payara.connection-validation-method</name><value>custom-validation</value></property>
<property><name>fish.payara.validation-classname</name>
  <value>org.glassfish.api.jdbc.validation.PostgresConnectionValidation</value></property>""");
    }

    Path forWildFly(Path directory) throws IOException {
        return withDataSource(
                build(directory, ShopWar::isNotSmallRye).withLibrary(Classpath.jar("org.postgresql.Driver")), "");
    }

    /** The server has to define jdbc/shop. It has no Jackson, which Kafka's OAuth login needs. */
    Path forOpenLiberty(Path directory) throws IOException {
        War war = build(directory, ShopWar::isNotSmallRye).withResource("META-INF/persistence.xml", unit("jdbc/shop"));
        for (String type : List.of("databind.ObjectMapper", "core.JsonParser", "annotation.JsonProperty")) {
            war.withLibrary(Classpath.jar("com.fasterxml.jackson." + type));
        }
        return war.path();
    }

    private static boolean isNotSmallRye(String jar) {
        return jar.matches("(outbox-(?!smallrye|starter|console)|uuid-creator|slf4j-api|kafka-clients).*");
    }

    private War build(Path directory, Predicate<String> libraries) throws IOException {
        War war = War.create(directory.resolve(name + ".war"))
                .withLibrariesOf(LIBRARIES, libraries)
                .withClass(Api.class)
                .withClass(OrderChanged.class)
                .withResource("META-INF/microprofile-config.properties", config);
        for (Class<?> type : classes) {
            war.withClass(type);
        }
        return war;
    }

    private Path withDataSource(War war, String poolProperties) throws IOException {
        return war.withResource("META-INF/persistence.xml", unit("java:app/jdbc/shop"))
                .withFile("WEB-INF/web.xml", """
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
  <data-source>
    <name>java:app/jdbc/shop</name>
    <class-name>org.postgresql.ds.PGSimpleDataSource</class-name>
    <url>%s</url>
    <user>postgres</user>
    <password>postgres</password>
    %s
  </data-source>
</web-app>""".formatted(jdbcUrl.replace("&", "&amp;"), poolProperties))
                .path();
    }

    private static String unit(String dataSource) {
        return """
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
  <persistence-unit name="shop">
    <jta-data-source>%s</jta-data-source>
    <mapping-file>META-INF/outbox-orm.xml</mapping-file>
  </persistence-unit>
</persistence>""".formatted(dataSource);
    }
}
