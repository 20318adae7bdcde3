package org.eeoutbox.tests.quickstart;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.GlassFishDomain;
import org.eeoutbox.lab.GlassFishEmbedded;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.OpenLiberty;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.War;
import org.eeoutbox.lab.WildFly;

/** The supported servers, with and without their own Reactive Messaging. Each runs the quickstart on H2. */
public enum Server {
    PAYARA_MICRO,
    PAYARA_SERVER,
    GLASSFISH,
    WILDFLY,
    WILDFLY_WITH_MESSAGING,
    LIBERTY,
    LIBERTY_WITH_MESSAGING;

    public interface Check {
        void accept(URI server, Path log) throws Exception;
    }

    /** Deploys an archive that serves /shop, and stops the server after the check. */
    public void run(Path archive, Path directory, Check check) throws Exception {
        try (AppServer server = start(archive, directory)) {
            if (server instanceof PayaraMicro micro) {
                ShopClient.of(micro);
            }
            check.accept(server.uri(), server.log());
        }
    }

    /** Liberty's own connector has limits of which every typed consumer is warned. */
    public void assertDeliversThroughKafka(URI server, Path log) throws Exception {
        String[] warnings = this == LIBERTY_WITH_MESSAGING ? new String[] {"OUTBOX-345"} : new String[0];
        new ShopClient(server.resolve("shop/api/")).assertDeliversWithWarnings(log, warnings);
    }

    /** Starts WildFly, Open Liberty or else Payara Micro without an application, for a test that deploys its own. */
    AppServer startEmpty(Path directory) throws IOException {
        return switch (this) {
            case WILDFLY -> WildFly.in(directory).start();
            case LIBERTY -> liberty(directory, xml -> xml).start();
            default ->
                PayaraMicro.builder()
                        .quickStart()
                        .directory(directory.resolve("server"))
                        .autodeploy()
                        .start();
        };
    }

    private AppServer start(Path archive, Path directory) throws IOException {
        return switch (this) {
            case PAYARA_SERVER ->
                GlassFishDomain.payaraServer(directory).deploy(archive).start();
            case GLASSFISH -> glassFish(archive, directory);
            case WILDFLY -> WildFly.in(directory).deploy(archive).start();
            case WILDFLY_WITH_MESSAGING ->
                WildFly.in(directory)
                        .runScript(GettingStarted.QUICKSTART.resolve("wildfly.cli"))
                        .deploy(archive)
                        .start();
            case LIBERTY -> liberty(directory, xml -> xml).deploy(archive).start();
            case LIBERTY_WITH_MESSAGING ->
                liberty(directory, xml -> xml)
                        .deploy(archive)
                        .reactiveMessaging()
                        .start();
            case PAYARA_MICRO ->
                PayaraMicro.builder()
                        .quickStart()
                        .directory(directory.resolve("server"))
                        .deploy(archive, "/shop")
                        .start();
        };
    }

    /** Its default data source is Derby. */
    private static AppServer glassFish(Path war, Path directory) throws IOException {
        String unit = GettingStarted.files()
                .get("src/main/resources/META-INF/persistence.xml")
                .replace("<mapping-file>", "<jta-data-source>jdbc/shop</jta-data-source><mapping-file>");
        return GlassFishEmbedded.in(directory)
                .library(Classpath.jar("org.h2.Driver"))
                .jdbcResource(new JdbcResource(
                        "jdbc/shop",
                        "org.h2.jdbcx.JdbcDataSource",
                        Map.of("URL", "jdbc:h2:mem:shop", "user", "sa", "password", "sa"),
                        16))
                .deploy(War.copy(war, directory.resolve("h2"))
                        .withResource("META-INF/persistence.xml", unit)
                        .path())
                .start();
    }

    /** An Open Liberty with an edited copy of the quickstart's server.xml. */
    static OpenLiberty liberty(Path directory, UnaryOperator<String> edit) throws IOException {
        return OpenLiberty.in(directory)
                .serverXml(edit.apply(Files.readString(GettingStarted.QUICKSTART.resolve("server.xml"))))
                .file("h2.jar", Classpath.jar("org.h2.Driver"));
    }
}
