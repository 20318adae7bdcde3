package shop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.inject.Inject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxSchedule;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;

/** Deploys the samples of docs/topics/scheduling.md, with no setting for their channel. */
@OutboxTest(beans = {PaymentOverdue.class, Payments.class, Deadlines.class})
class SchedulingGuideTest {

    private static final UUID PAID = UUID.fromString("0b6f1c52-7d0e-4a39-9c41-5e2a8f3d7b10");
    private static final UUID UNPAID = UUID.fromString("6d1e9a07-32c4-4f58-b7a6-c90d41e5f283");

    @Inject
    Payments payments;

    @Inject
    Outbox messages;

    @Inject
    OutboxSchedule schedule;

    @Test
    void onlyTheUnpaidOrderBecomesOverdue(TestOutbox outbox) throws IOException {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        StreamHandler handler = new StreamHandler(log, new SimpleFormatter());
        Logger logger = Logger.getLogger("shop");
        logger.addHandler(handler);
        try {
            payments.expect(PAID);
            payments.expect(UNPAID);
            assertThat(payments.receive(PAID)).isTrue();

            outbox.advanceTime(Duration.ofMinutes(30));
            outbox.relay();

            assertThat(outbox.published(PaymentOverdue.class)).hasSize(1);
            assertThat(payments.receive(UNPAID)).isFalse();
        } finally {
            logger.removeHandler(handler);
            handler.close();
        }
        assertThat(log.toString(UTF_8)).contains(blocks("text").get(0).strip()).doesNotContain(PAID.toString());
    }

    @Test
    void anExtensionReplacesTheDeadline(TestOutbox outbox) {
        Instant due = Instant.now().plus(Duration.ofDays(1));
        payments.expect(UNPAID);

        payments.extend(UNPAID, due);

        assertThat(outbox.scheduled(PaymentOverdue.class)).containsExactly(new PaymentOverdue(UNPAID, due));
    }

    @Test
    void aMessageWithoutAClassIsCancelled(TestOutbox outbox) {
        Instant due = Instant.now().plus(Duration.ofDays(1));
        OutboxMessage reminder = OutboxMessage.about("order", "42")
                .type("order.reminder")
                .channel("deadlines")
                .build();

        outbox.inTransaction(() -> messages.append(reminder.toBuilder()
                .json("{}")
                .unordered()
                .availableAt(due)
                .cancellable()
                .build()));
        assertThat(outbox.scheduled()).hasSize(1);
        outbox.inTransaction(() -> schedule.cancel(reminder));

        assertThat(outbox.scheduled()).isEmpty();
    }

    @Test
    void thePageShowsTheDeployedClassesAndTheTest() throws IOException {
        List<String> samples = blocks("java");

        assertThat(samples.stream().filter(sample -> sample.startsWith("package shop;")))
                .containsExactly(source("PaymentOverdue"), source("Payments"), source("Deadlines"));
        assertThat(samples)
                .filteredOn(sample -> sample.contains("advanceTime"))
                .singleElement()
                .satisfies(test -> assertThat(source("SchedulingGuideTest")).containsIgnoringWhitespaces(test));
    }

    private static String source(String type) throws IOException {
        return Files.readString(Path.of("src/test/java/shop", type + ".java"));
    }

    private static List<String> blocks(String language) {
        return Markdown.page("docs/topics/scheduling.md").code(language);
    }
}
