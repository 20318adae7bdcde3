package org.eeoutbox.tests.enterprise;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.eeoutbox.lab.JmsExample;
import org.eeoutbox.lab.Maven;

/** Builds the classes of examples/jms as an EAR with Maven: an EJB jar, and a WAR whose servlet places the orders. */
final class JmsEar {
    private static final String SERVLET = """
            package web;

            import jakarta.servlet.http.*;

            @jakarta.servlet.annotation.WebServlet("/orders")
            public class OrderServlet extends HttpServlet {
                @jakarta.ejb.EJB
                shop.Orders orders;

                @Override
                protected void doPost(HttpServletRequest request, HttpServletResponse response) {
                    orders.place(new java.math.BigDecimal(request.getParameter("total")));
                }
            }
            """;

    private final Path project;
    private final Maven maven;
    private final String corePom;

    /** Takes the poms of a built examples/enterprise, without its second WAR and without the outbox. */
    JmsEar(Enterprise built, Path project) throws IOException {
        this.project = project;
        this.maven = new Maven(built.repository());
        Path example = built.ear().resolve("../../..").normalize();
        corePom = Files.readString(example.resolve("core/pom.xml"))
                .replaceFirst("(?s)<dependencies>.*?</dependencies>", "<dependencies></dependencies>");
        write("pom.xml", Files.readString(example.resolve("pom.xml")).replace("<module>office</module>", ""));
        write("shop/pom.xml", Files.readString(example.resolve("shop/pom.xml")));
        write("shop/src/main/java/web/OrderServlet.java", SERVLET);
        String office = "<dependency>\\s*<groupId>[^<]*</groupId>\\s*<artifactId>office<(?s:.*?)</dependency>";
        write("ear/pom.xml", Files.readString(example.resolve("ear/pom.xml")).replaceFirst(office, ""));
    }

    /** Builds the example as it is now, on the server's data source jdbc/shop and its queue jms/orders. */
    Path build(JmsExample example) throws IOException {
        return build(example, example.sources(), example.settings());
    }

    /** Builds it so that nothing reads the queue. */
    Path buildWithoutBilling(JmsExample example) throws IOException {
        Map<String, String> sources = example.sources();
        sources.remove("Billing.java");
        return build(example, sources, example.settings().replaceAll("mp.messaging.incoming.*", ""));
    }

    private Path build(JmsExample example, Map<String, String> sources, String settings) throws IOException {
        boolean hasOutbox = !settings.isEmpty();
        String dependencies = hasOutbox ? example.code("outbox-starter-ear") : "";
        Files.deleteIfExists(project.resolve("core/src/main/java/shop/Billing.java"));
        write("core/pom.xml", corePom.replaceFirst("<dependencies>", "$0" + dependencies));

        sources.keySet().removeAll(Set.of("Shop.java", "Queues.java"));
        for (Map.Entry<String, String> source : sources.entrySet()) {
            write("core/src/main/java/shop/" + source.getKey(), source.getValue());
        }
        String resources = "core/src/main/resources/";
        write(
                resources + Enterprise.UNIT,
                example.unit().replaceFirst("<persistence-unit .*>", "$0<jta-data-source>jdbc/shop</jta-data-source>"));
        if (hasOutbox) {
            write(resources + Enterprise.CONFIG, settings);
        }
        maven.run(project, "clean", "package");
        return project.resolve("ear/target/enterprise.ear");
    }

    private void write(String name, String text) throws IOException {
        Path file = project.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text.replace("java:global/jms/orders", "jms/orders"));
    }
}
