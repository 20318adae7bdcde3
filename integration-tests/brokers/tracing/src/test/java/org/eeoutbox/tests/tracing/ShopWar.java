package org.eeoutbox.tests.tracing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.lab.War;
import org.eeoutbox.tests.tracing.app.Shop;

/**
 * Assembles the application from this JVM's class path, with the manual's provider of baggage.
 *
 * @param libraries a pattern for the artifact ids of the connector and its client
 * @param settings the connector's, and those that turn tracing on
 */
record ShopWar(String libraries, String settings) {
    static final String DATA_SOURCE = "jdbc/shop";

    private static final String OUTBOX = "outbox-(api|ejb-relay|jpa|jpa-mapping)|uuid-creator"
            + "|reactive-streams|microprofile-reactive-streams-operators-(api|core)|slf4j-(api|jdk14)";

    /** What one of the outbox's own connectors needs beside it, without SmallRye. */
    static final String OWN_CONNECTOR = "outbox-connector-support|microprofile-reactive-messaging-api";

    private static final String SETTINGS = """
            outbox.source=urn:shop
            outbox.schema=create
            outbox.channels=orders,invoices
            outbox.consumer.attempts.max=2
            """;

    private static final String UNIT = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="shop">
                <jta-data-source>%s</jta-data-source>
                <mapping-file>META-INF/outbox-orm.xml</mapping-file>
              </persistence-unit>
            </persistence>
            """.formatted(DATA_SOURCE);

    /** Gives both directions of the channel "orders" some attributes, as {@code name=value}. */
    static ShopWar of(String libraries, String... attributes) {
        ShopWar war = new ShopWar(libraries, SETTINGS);
        for (String attribute : attributes) {
            war = war.with("mp.messaging.outgoing.orders." + attribute).withIncoming(attribute);
        }
        return war;
    }

    static ShopWar forKafka(String servers) {
        return of(
                        OWN_CONNECTOR + "|outbox-kafka|kafka-clients|lz4-java|zstd-jni",
                        "connector=outbox-kafka",
                        "bootstrap.servers=" + servers,
                        "topic=orders")
                .withIncoming("group.id=shop");
    }

    ShopWar withIncoming(String attribute) {
        return with("mp.messaging.incoming.orders-loopback." + attribute);
    }

    ShopWar with(String setting) {
        return new ShopWar(libraries, settings + setting + "\n");
    }

    Path build(Path directory) throws IOException {
        War war = War.create(directory.resolve("shop.war"))
                .withResource("META-INF/microprofile-config.properties", settings)
                .withResource("META-INF/persistence.xml", UNIT)
                .withClass(Shop.class)
                .withCompiledClass("BaggageHeader", compileProvider(directory));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            Path jar = Path.of(entry);
            String artifactId = String.valueOf(jar.getFileName()).replaceFirst("-[0-9].*", "");
            if (artifactId.matches(OUTBOX + "|" + libraries)) {
                war.withLibrary(jar);
            }
        }
        return war.path();
    }

    private static Path compileProvider(Path directory) throws IOException {
        String code = Markdown.page("docs/topics/tracing.md").code("java").get(0);
        Path source = Files.writeString(directory.resolve("BaggageHeader.java"), code);
        int status = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "--release", "17", source.toString());
        assertThat(status).isZero();
        return directory.resolve("BaggageHeader.class");
    }
}
