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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.GlassFishDomain;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.JmsExample;
import org.eeoutbox.lab.War;
import org.eeoutbox.lab.WildFly;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Follows "From a JMS send to the outbox", from the unchanged example on. */
class FromJmsIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private JmsExample example;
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
        follow("connection-factory");
        assertThat(server.logText()).doesNotContain("not durable");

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
            order();
            server.awaitLog(from, "Cannot send to 'java:/jms/fleeting': The queue is not durable");
        }
    }

    @Test
    void onPayaraServer() throws Exception {
        server = GlassFishDomain.payaraServer(directory).start();
        follow();
    }

    @Test
    void fromAnObjectMessage() throws Exception {
        server = WildFly.in(directory)
                .configuration("standalone-full.xml")
                .scanOften()
                .start();
        example = new JmsExample();
        String factory = example.code("connection-factory");
        example.readObjectsAndJson();
        deployAndOrder("");

        example.fireInsteadOfSendingObjects();
        deployAndOrder(example.settings() + factory);

        example.annotateTheMdb();
        deployAndOrder(example.settings() + factory);

        example.replaceTheMdbOfObjects();
        deployAndOrder(example.settings() + factory);
        assertThat(server.logText().lines()).noneMatch(line -> line.matches(".*WELD-000411.*org\\.eeoutbox.*"));
    }

    /** Each of the arguments selects a further block of settings. */
    private void follow(String... serverSettings) throws Exception {
        example = new JmsExample();
        String ofServer = Stream.of(serverSettings).map(example::code).collect(Collectors.joining());
        deployAndOrder("");

        assertThat(example.code("outbox-starter-local")).contains("outbox-jms");
        example.replaceTheSend();
        deployAndOrder(example.settings() + ofServer);

        example.makeTheMdbIdempotent();
        deployAndOrder(example.settings() + ofServer);
        server.awaitLog(0, "Mail for order ");

        example.replaceTheMdb();
        deployAndOrder(example.settings() + ofServer);
        deployAndOrder(example.settings().replaceAll("mp.messaging.*", ""));

        example.consumeBothTypes();
        deployAndOrder(example.settings() + ofServer);
        example.fireTheClass();
        deployAndOrder(example.settings() + ofServer);
    }

    private void deployAndOrder(String configuration) throws Exception {
        settings = configuration;
        deploy();
        String total = order();
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(send(request("/invoices")).body()).containsOnlyOnce(total));
    }

    /** Returns the text by which the order's invoice is found. */
    private String order() throws Exception {
        String total = "\"total\":" + ++orders + ".5";
        assertThat(send(request("")
                                .header("Content-Type", "application/x-www-form-urlencoded")
                                .POST(HttpRequest.BodyPublishers.ofString("total=" + orders + ".5")))
                        .statusCode())
                .isEqualTo(204);
        return total;
    }

    private void deploy() throws IOException {
        if (deployed != null) {
            server.undeploy(deployed);
        }
        Path folder = Files.createTempDirectory(directory, "step");
        War war = War.create(folder.resolve("shop.war")).withResource("META-INF/persistence.xml", example.unit());
        war.withFile(
                "WEB-INF/glassfish-web.xml",
                "<glassfish-web-app><context-root>/shop</context-root></glassfish-web-app>");
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", folder.toString()));
        for (Map.Entry<String, String> each : example.sources().entrySet()) {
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
