package org.eeoutbox.tests.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.awaitility.core.ThrowingRunnable;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.Maven;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.tests.quickstart.GettingStarted;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the guide from an empty folder, with its own files and commands, on Payara Micro, Kafka and PostgreSQL. It needs bash, curl and
 * psql. With {@code -Doutbox.tests.installed}, it uses the installed artifacts instead of building a clone.
 */
class GuideIT {
    private static final String ID = "\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";
    private static final String INVOICES = "curl localhost:8080/shop/api/orders/invoices";
    private static final boolean INSTALLED = Boolean.getBoolean("outbox.tests.installed");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private final List<GuideChapter> chapters = new ArrayList<>();
    private final List<Command> running = new ArrayList<>();
    private ShopFolder shop;
    private Command server;
    private String startCommands = "";

    @Test
    @Timeout(1800)
    void aReaderGetsFromAnEmptyFolderToARepairedEvent() throws Exception {
        Maven maven = INSTALLED ? Maven.ofThisBuild() : Maven.withoutOutbox(directory.resolve("repository"));
        shop = new ShopFolder(directory.resolve("shop"), maven);
        try (Postgres postgres =
                Postgres.builder().port(shop.port(5432)).fsync(true).start()) {
            gettingStarted(open("01-getting-started"));
            open("02-concepts");
            publishing(open("03-publishing"));
            consuming(open("04-consuming"));
            failures(open("05-failures"));
            testing(open("06-testing"));
            kafka(open("07-kafka"));
            production(open("08-production"), postgres);
            monitoring(open("09-monitoring"));
            GuideChapter last = open("10-repairing-events");
            repair(last);
            discardAndPause(last);
        } finally {
            running.forEach(Command::close);
        }
        chapters.forEach(GuideChapter::assertFinished);
    }

    private void gettingStarted(GuideChapter page) throws IOException {
        String install = page.next("install");
        if (!INSTALLED) {
            shop.run("git clone '%s' ../clone\n(cd ../clone\n%s)".formatted(GettingStarted.CHECKOUT.toUri(), install));
        }
        // The reader adds the contract test after the first run.
        shop.run("mv src/test later");
        startCommands = page.next("payara-micro.jar");
        restart();
        startCommands = startCommands.replaceAll("mvn .*:copy .*\n.*\n", "");
        shop.run(page.next("curl"));
        awaitOutput(INVOICES, "[{\"id\":1,\"total\":19.99}]");

        shop.run("mv later src/test");
        shop.addDependencies(page.next("outbox-testing"));
        assertThat(shop.run("mvn -B -ntp test -DupdateOutboxContract")).contains("Tests run: 1,");
    }

    private void publishing(GuideChapter page) throws IOException {
        shop.run(page.next("updateOutboxContract"));
        restart();
        shop.run(page.next("/cancel"));
        awaitOutput(INVOICES, "\"cancelled\":true");
    }

    private void consuming(GuideChapter page) throws IOException {
        shop.run(page.next("updateOutboxContract"));
        restart();
        shop.run(page.next("curl"));
        awaitLog(page.next("Mail "));
        page.next("DailyTotal"); // ShopGuideTest runs it.
    }

    private void failures(GuideChapter page) throws IOException {
        restart();
        shop.run(page.next("touch"));
        awaitOutput(INVOICES, "\"total\":5");
        awaitLog(page.next("OUTBOX-334"));
        shop.run(page.next("rm "));
        awaitLog(page.next("OUTBOX-362"));
        shop.configure(page.next("attempts.max"));
        shop.configure(page.next("timeout"));
    }

    private void testing(GuideChapter page) throws IOException {
        page.next("If the test expects"); // ShopGuideTest provokes it.
        shop.addDependencies(page.next("mockito"));
        assertThat(shop.run(page.next("mvn"))).contains("Tests run: 5,");
    }

    private void kafka(GuideChapter page) throws IOException {
        running.add(shop.start(page.next("kafka.Kafka"), ""));
        shop.addDependencies(page.next("outbox-kafka"));
        shop.configure(page.next("outgoing.sales"));
        shop.run(page.next("updateOutboxContract"));
        restart();
        assertContains(shop.run(page.next("curl")), page.next("amount"));
        awaitOutput(INVOICES, "\"total\":7.5");
        // ShopGuideTest runs the second application.
        page.next("shipping.sales");
        page.next("class Shipping");
    }

    private void production(GuideChapter page, Postgres postgres) throws IOException, SQLException {
        try (Connection connection = postgres.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            for (String sql : page.next("CREATE USER").lines().toList()) {
                statement.execute(sql);
            }
        }
        shop.run(page.next("outbox-cli"));
        shop.run(page.next("alias"));
        shop.run(page.next("schema migrate"));
        page.next("db.example.com"); // ReadTimeoutIT and FailoverIT use it.
        shop.edit(ShopFolder.CONFIG, "outbox.schema=create", "");
        shop.configure(page.next("outbox.source"));
        startCommands = page.next("--addlibs");
        restart();
        shop.run(page.next("curl"));
        awaitOutput(INVOICES, "\"total\":42");
        awaitLog("OUTBOX-395 Allow 15 connections");
        page.next("MySQL"); // ProductionPath runs it.
    }

    private void monitoring(GuideChapter page) throws IOException {
        awaitSession(page.next("status"));
        awaitOutput(page.next("/health"), "outbox-relay\noutbox-tables\noutbox-channels");
        String text = Files.readString(GettingStarted.CHECKOUT.resolve("docs/guide/09-monitoring.md"));
        List<String> metrics = Pattern.compile("outbox_\\w+")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
        assertThat(metrics).isNotEmpty();
        awaitOutput(page.next("/metrics"), String.join("\n", metrics));
    }

    private void repair(GuideChapter page) throws IOException {
        shop.run(page.next("total=-25"));
        awaitSession(page.next("status"));
        awaitSession(page.next("find"));
        shop.run(page.next("EVENT=").replaceAll(ID, quarantinedId()));
        assertThat(shop.run(page.next("show"))).contains("The total is negative.");
        shop.run(page.next("repair"));
        awaitOutput(page.next("inspect"), "\"cancelled\":true…\"total\":25.00\nbilling: 2 processed");
        assertThat(server.log()).content().containsOnlyOnce("order of -25").doesNotContain("order of 25");
    }

    private void discardAndPause(GuideChapter page) throws IOException {
        shop.run(page.next("total=-1"));
        shop.run("EVENT=" + quarantinedId());
        shop.run(page.next("discard"));
        awaitOutput("outboxctl status", "billing ok 0 0 0 0");

        shop.run(page.next("pause"));
        awaitLog("OUTBOX-370");
        shop.run("curl -d total=77 localhost:8080/shop/api/orders");
        awaitOutput(INVOICES, "\"total\":77");
        awaitOutput("outboxctl status", "mailer paused");
        assertThat(server.log()).content().doesNotContain("order of 77");
        shop.run(page.next("resume"));
        awaitLog("order of 77");
    }

    /** Creates or replaces the chapter's files. */
    private GuideChapter open(String name) throws IOException {
        GuideChapter page = new GuideChapter(name);
        for (Map.Entry<String, String> file : page.files().entrySet()) {
            shop.write(file.getKey(), file.getValue());
        }
        chapters.add(page);
        return page;
    }

    private void restart() throws IOException {
        if (running.remove(server)) {
            try (Command previous = server) {
                previous.process().destroy();
                eventually(() -> assertThat(previous.process().isAlive()).isFalse());
            }
        }
        server = shop.start(startCommands, "--port " + shop.port(8080));
        running.add(server);
        awaitLog("ready in");
    }

    private String quarantinedId() throws IOException {
        awaitOutput("outboxctl find", "order.placed");
        return Pattern.compile(ID)
                .matcher(shop.run("outboxctl find"))
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    private void awaitSession(String block) {
        String[] commandAndOutput = block.substring("$ ".length()).split("\n", 2);
        awaitOutput(commandAndOutput[0], commandAndOutput[1]);
    }

    private void awaitOutput(String command, String lines) {
        eventually(() -> assertContains(shop.run(command), lines));
    }

    private void awaitLog(String lines) {
        eventually(() -> assertContains(Files.readString(server.log()), lines.replaceAll("(?m)^(WARNING|INFO) ", "")));
    }

    /** Ids and the widths of columns may differ, and {@code …} stands for any text. */
    private static void assertContains(String actual, String lines) {
        for (String line : lines.lines().toList()) {
            String quoted = Pattern.quote(line.replaceAll(ID, "…").replaceAll(" +", " "));
            assertThat(actual.replaceAll(" +", " ")).containsPattern(quoted.replace("…", "\\E.*\\Q"));
        }
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(assertion);
    }
}
