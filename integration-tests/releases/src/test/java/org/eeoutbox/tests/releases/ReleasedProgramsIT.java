package org.eeoutbox.tests.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.releases.MixedCluster.eventually;
import static org.eeoutbox.tests.releases.ProgramCluster.Jars.RELEASE_5;
import static org.eeoutbox.tests.releases.ProgramCluster.Jars.RELEASE_6;
import static org.eeoutbox.tests.releases.ProgramCluster.Jars.TODAY;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
import org.eeoutbox.tests.releases.ProgramCluster.Jars;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Takes the {@link ReleasedPrograms} from release 5 to today's jars, beside release 5 and then beside release 6. The steps build on each other. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReleasedProgramsIT {

    /** Without it, the parked events would use up their attempts. Release 6 accepts only the consumer's new name. */
    private static final String UNDER_FORMER_NAME = "outbox.consumer.payments@Invoices.attempts.max=1000\n";

    private static final int[] TEN = IntStream.rangeClosed(1, 10).toArray();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path directory;

    private static ProgramCluster cluster;

    @BeforeAll
    static void start() throws SQLException {
        cluster = new ProgramCluster(directory);
        cluster.start();
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    @Test
    @Order(1)
    void theProgramsWorkOnRelease5() throws Exception {
        cluster.execute("INSERT INTO poison VALUES ('invoice x1'), ('invoice y1'), ('invoice z1')");
        cluster.deploy(RELEASE_5, UNDER_FORMER_NAME);

        cluster.pay(RELEASE_5, "events", "a", TEN);
        cluster.pay(RELEASE_5, "template", "a", 1);
        for (String account : List.of("x", "y", "z")) {
            cluster.pay(RELEASE_5, "payments", account, 1);
        }

        awaitEffects("search a", TEN);
        awaitEffects("reports a", TEN);
        awaitEffects("total a", 1);
        readsHeadings(RELEASE_5, "old");
        awaitParked("payments@Invoices", 3);
    }

    @Test
    @Order(2)
    void bothOverridesProcessEachEventOnce() throws Exception {
        cluster.deploy(TODAY, UNDER_FORMER_NAME);
        cluster.pay(TODAY, "events", "b", 1, 2, 3, 4, 5, 1, 5, 6, 7, 8, 9, 10);

        awaitEffects("search b", TEN);
        awaitEffects("reports b", TEN);
    }

    @Test
    @Order(3)
    void theTemplateMethodRunsInTheInbox() throws Exception {
        cluster.pay(TODAY, "template", "b", 1, 1, 2);

        awaitEffects("total b", 1, 2);
    }

    @Test
    @Order(4)
    void aHeadingGetsTheAttributes() throws Exception {
        readsHeadings(TODAY, "new");
    }

    @Test
    @Order(5)
    void besideRelease5ALaterEventJoinsItsQueue() throws Exception {
        cluster.pay(TODAY, "payments", "z", 2);
        awaitParked("payments@Invoices", 4);
        cluster.execute("DELETE FROM poison WHERE effect = 'invoice z1'");

        awaitEffects("invoice z", 1, 2);
        awaitParked("payments@Invoices", 2);
        assertThat(cluster.column("SELECT event_id FROM outbox_inbox WHERE consumer = 'invoicing'"))
                .as("release 5 has delivered them, without the inbox")
                .isEmpty();
    }

    @Test
    @Order(6)
    void release6AndTodayKnowEachOthersKeysAndSequences() throws Exception {
        cluster.undeploy(RELEASE_5);
        cluster.deploy(RELEASE_6, "");
        cluster.pay(RELEASE_6, "events", "b", 1, 10, 11);
        eventually().until(() -> !effects("% b11").isEmpty());
        cluster.pay(TODAY, "events", "b", 11, 12);
        eventually().until(() -> effects("% b12").size() == 2);

        assertThat(effects("% b11")).as("release 6 calls one of the beans").hasSize(1);
        assertThat(effects("search b%")).doesNotHaveDuplicates();
        assertThat(effects("reports b%")).doesNotHaveDuplicates();
    }

    @Test
    @Order(7)
    void theOverrideTakesOverItsParkedEventsAndQuarantinesTheOvertakenOne() throws Exception {
        cluster.pay(RELEASE_6, "payments", "y", 2);
        awaitEffects("invoice y", 2);
        cluster.undeploy(RELEASE_6);
        cluster.pay(TODAY, "payments", "x", 2);
        awaitParked("payments@Invoices", 3);

        cluster.execute("DELETE FROM poison; UPDATE outbox_consumer SET seen_at = seen_at - INTERVAL '31 minutes'"
                + " WHERE consumer = 'Invoices'");
        awaitEffects("invoice x", 1, 2);
        eventually()
                .untilAsserted(() -> assertThat(
                                cluster.column("SELECT aggregateid || ' ' || error_kind FROM outbox_quarantine"))
                        .containsExactly("y OvertakenException"));
        cluster.pay(TODAY, "payments", "y", 3);
        awaitEffects("invoice y", 2, 3);
    }

    private static void readsHeadings(Jars receiver, String id) throws Exception {
        String event =
                "{\"specversion\":\"1.0\",\"id\":\"%s\",\"source\":\"/erp\",\"type\":\"t\",%s\"data\":{\"item\":\"tea\"}}";
        cluster.execute("DELETE FROM effect WHERE name LIKE 'heading %'");
        cluster.send(receiver, "headings", event.formatted(id + 1, "\"subject\":\"s\","));
        cluster.send(receiver, "headings", event.formatted(id + 2, ""));

        eventually().until(() -> effects("heading %").size() == 2);
        assertThat(effects("heading %"))
                .containsExactly("heading " + id + "1 /erp t s", "heading " + id + "2 /erp t null");
    }

    private static List<String> effects(String pattern) throws SQLException {
        return cluster.column("SELECT name FROM effect WHERE name LIKE '" + pattern + "' ORDER BY id");
    }

    private static void awaitEffects(String prefix, int... numbers) {
        List<String> expected =
                IntStream.of(numbers).mapToObj(number -> prefix + number).toList();
        eventually().untilAsserted(() -> assertThat(effects(prefix + "%")).isEqualTo(expected));
    }

    private static void awaitParked(String channel, int copies) {
        String query = "SELECT id FROM outbox_event WHERE channel = '" + channel + "'"
                + " UNION ALL SELECT id FROM outbox_waiting WHERE channel = '" + channel + "'";
        eventually().untilAsserted(() -> assertThat(cluster.column(query)).hasSize(copies));
    }
}
