package org.eeoutbox.bench.suite.consumers;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.eeoutbox.bench.contenders.Lab;
import org.eeoutbox.bench.contenders.PayaraOutbox;
import org.eeoutbox.bench.contenders.Web;
import org.eeoutbox.bench.harness.Rounds;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.bench.suite.deployment.Deployment;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.eeoutbox.lab.War;
import org.jspecify.annotations.NullMarked;

/** The size and deployment time of the quickstart on Kafka, with the outbox's own consumer and with SmallRye's. */
@NullMarked
final class KafkaQuickstart {

    private static final String OWN = "outbox-starter-local and outbox-kafka";
    private static final String SMALLRYE = "outbox-starter-payara";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Lab lab;
    private final Table table = new Table("The quickstart on Kafka, on Payara Micro", "dependencies");

    KafkaQuickstart(Lab lab) {
        this.lab = lab;
    }

    /** Starts a server for each figure, in alternating order. */
    String measure(int rounds) throws Exception {
        Path tests = lab.site().peers().resolveSibling("integration-tests/servers");
        Path withSmallRye = tests.resolve("quickstart/target/shop.war");
        Path directory = lab.site().directory();
        War old = War.copy(withSmallRye, directory.resolve("smallrye"));
        War own = Deployment.withKafka(lab, withSmallRye);
        Rounds.alternate(rounds, List.of(OWN, SMALLRYE), (row, round) -> {
            if (row.equals(OWN)) {
                deploy(row, own, "own" + round);
            } else {
                deploy(row, old, "smallrye" + round);
            }
        });
        table.addRatios(SMALLRYE, Deployment.SECONDS);
        return table.markdown(List.of("WAR, MB", Deployment.SECONDS, "ratio"));
    }

    /** Adds the seconds that the server reports, once an order has gone through a new topic to its consumer. */
    private void deploy(String row, War war, String name) throws IOException, InterruptedException {
        PayaraMicroBuilder builder = PayaraMicro.builder()
                .directory(lab.site().directory().resolve(name))
                .jvmArgument("-Xmx1g")
                .deploy(Deployment.onKafka(war, lab, name), "/shop");
        lab.site().jvm().forEach(builder::jvmArgument);
        try (PayaraMicro server = builder.start()) {
            URI invoices = server.uri().resolve("shop/api/orders/invoices");
            server.awaitReady(invoices, TIMEOUT);
            double seconds = PayaraOutbox.deploySeconds(server);
            order(server.uri().resolve("shop/api/orders"), invoices);
            table.add(row, "WAR, MB", Files.size(war.path()) / 1e6);
            table.add(row, Deployment.SECONDS, seconds);
            System.err.println("  " + row + ": " + seconds + " s");
        }
    }

    private static void order(URI orders, URI invoices) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(orders)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString("total=19.99"))
                .build();
        int status = Http.client()
                .send(request, HttpResponse.BodyHandlers.discarding())
                .statusCode();
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!Web.get(invoices).contains("19.99")) {
            if (status != 204 || System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("The order (HTTP " + status + ") was not billed at " + invoices);
            }
            Thread.sleep(100);
        }
    }
}
