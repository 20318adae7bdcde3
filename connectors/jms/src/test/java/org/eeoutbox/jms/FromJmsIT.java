package org.eeoutbox.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.GlassFishDomain;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.lab.War;
import org.eeoutbox.lab.WildFly;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Follows "From a JMS send to the outbox", from the unchanged example on. */
class FromJmsIT {

    private static final Path EXAMPLE = Path.of("../../examples/jms/src/main");
    private static final Markdown PAGE = Markdown.page("docs/guide/from-jms.md");
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private final Map<String, String> sources = new TreeMap<>();
    private String unit;
    private String settings = "";
    private String queues;
    private AppServer server;
    private Path deployed;
    private int orders;

    @AfterEach
    void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Test
    void onWildFly() throws Exception {
        server = WildFly.in(directory)
                .configuration("standalone-full.xml")
                .scanOften()
                .start();
        follow(block("connection-factory"));
        assertThat(server.logText()).doesNotContain("OUTBOX-503");

        queues = """
                <messaging-deployment xmlns="urn:jboss:messaging-activemq-deployment:1.0">
                  <server><jms-destinations>
                    <jms-queue name="fleeting"><entry name="java:/jms/fleeting"/></jms-queue>
                  </jms-destinations></server>
                </messaging-deployment>
                """;
        settings = settings.replace("java:global/jms/orders", "java:/jms/fleeting");
        for (String factory : List.of("java:/ConnectionFactory", "java:/JmsXA")) {
            settings = settings.replace("java:/ConnectionFactory", factory);
            int from = server.logText().length();
            deploy();
            server.awaitLog(from, "OUTBOX-503 The queue 'java:/jms/fleeting' of channel 'orders' is not durable");
        }
    }

    @Test
    void onPayaraServer() throws Exception {
        server = GlassFishDomain.payaraServer(directory).start();
        follow("");
    }

    private void follow(String serverSettings) throws Exception {
        try (Stream<Path> files = Files.list(EXAMPLE.resolve("java/shop"))) {
            for (Path file : files.toList()) {
                sources.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        unit = Files.readString(EXAMPLE.resolve("resources/META-INF/persistence.xml"));
        deployAndOrder();

        assertThat(block("<dependency>")).contains("outbox-starter-local", "outbox-jms");
        unit = unit.replace("<properties>", block("<mapping-file>") + "<properties>");
        settings = block("outbox.defaults") + serverSettings;
        sources.put("OrderPlaced.java", block("record OrderPlaced"));
        sources.put("OrderSender.java", block("class OrderSender"));
        deployAndOrder();

        sources.compute(
                "Billing.java",
                (name, mdb) -> mdb.replace("@Override", block("@org.eeoutbox.Idempotent") + "@Override"));
        sources.put("Mailer.java", block("class Mailer"));
        deployAndOrder();
        server.awaitLog(0, "Mail for order ");

        sources.put("Billing.java", block("class Billing"));
        settings += block("orders-loopback");
        deployAndOrder();

        String withBroker = settings;
        settings = settings.replaceAll("mp.messaging.*", "");
        deployAndOrder();
        settings = withBroker;
    }

    private static String block(String text) {
        return PAGE.code("java", "xml", "properties").stream()
                        .filter(code -> code.contains(text))
                        .findFirst()
                        .orElseThrow()
                + "\n";
    }

    private void deployAndOrder() throws Exception {
        deploy();
        String total = "\"total\":" + ++orders + ".5";
        assertThat(send(request("")
                                .header("Content-Type", "application/x-www-form-urlencoded")
                                .POST(HttpRequest.BodyPublishers.ofString("total=" + orders + ".5")))
                        .statusCode())
                .isEqualTo(204);
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(send(request("/invoices")).body()).containsOnlyOnce(total));
    }

    private void deploy() throws IOException {
        if (deployed != null) {
            server.undeploy(deployed);
        }
        Path folder = Files.createTempDirectory(directory, "step");
        War war = War.create(folder.resolve("shop.war")).withResource("META-INF/persistence.xml", unit);
        war.withFile(
                "WEB-INF/glassfish-web.xml",
                "<glassfish-web-app><context-root>/shop</context-root></glassfish-web-app>");
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", folder.toString()));
        for (Map.Entry<String, String> each : sources.entrySet()) {
            arguments.add(Files.writeString(folder.resolve(each.getKey()), each.getValue())
                    .toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
        try (Stream<Path> classes = Files.list(folder.resolve("shop"))) {
            for (Path file : classes.toList()) {
                war.withCompiledClass("shop." + file.getFileName().toString().replace(".class", ""), file);
            }
        }
        if (!settings.isEmpty()) {
            war.withResource("META-INF/microprofile-config.properties", settings)
                    .withLibrariesOf(ServerContract.LOCAL_STARTER, jar -> true)
                    .withLibrary(Classpath.jar(JmsConnector.class.getName()))
                    .withLibrary(Classpath.connectorSupport());
        }
        if (queues != null) {
            war.withFile("WEB-INF/activemq-jms.xml", queues);
        }
        deployed = war.path();
        server.deploy(deployed);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(server.uri().resolve("shop/api/orders" + path))
                .timeout(TIMEOUT);
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return Http.client().send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
