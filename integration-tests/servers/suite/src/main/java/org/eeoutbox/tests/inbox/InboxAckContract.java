package org.eeoutbox.tests.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.consumer.InboxCounts.Kind;
import org.junit.jupiter.api.Test;

/** A message is acked after the commit, and nacked otherwise. */
interface InboxAckContract extends InboxFixture {

    Billing billing();

    @Test
    default void aMessageIsAcknowledgedAfterTheCommitOnlyAndRejectedOtherwise() throws Exception {
        String value = unique();
        List<String> told = new ArrayList<>();
        billing().message(message("works", value, told)).toCompletableFuture().get();
        billing().message(message("works", value, told)).toCompletableFuture().get();
        assertThat(told).containsExactly("ack with 1", "ack with 1");

        told.clear();
        String failing = unique();
        billing().message(message("fails", failing, told)).toCompletableFuture().get();
        assertThat(told).containsExactly("nack with 0: java.io.IOException: it fails");

        told.clear();
        billing()
                .message(message("breaks", failing, told))
                .toCompletableFuture()
                .get();
        assertThat(told).singleElement().asString().startsWith("nack with 0: ").contains("it breaks");

        told.clear();
        billing()
                .unfinished(message("works", failing, told))
                .toCompletableFuture()
                .get();
        assertThat(told).singleElement().asString().contains("has returned before its work was done");

        told.clear();
        Message<ConsumerRecord<String, String>> nameless = Message.of(
                new ConsumerRecord<>("sales", 0, 0, "key", "value"),
                () -> CompletableFuture.completedStage(null),
                reason -> {
                    told.add(reason.getMessage());
                    return CompletableFuture.completedStage(null);
                });
        long failed = counts().count("messages", Kind.FAILED);
        billing().message(nameless).toCompletableFuture().get();
        assertThat(counts().count("messages", Kind.FAILED)).isEqualTo(failed + 1);
        assertThat(told).singleElement().asString().contains("without an id was delivered");
    }

    /** As that of an EJB, which would end after the message was acknowledged. */
    @Test
    default void aMessageIsAcknowledgedAfterTheCommitWhateverTransactionThereIs() throws Exception {
        String value = unique();
        List<String> told = new ArrayList<>();
        transaction().begin();
        billing().message(message("works", value, told)).toCompletableFuture().get();
        transaction().rollback();
        assertThat(told).containsExactly("ack with 1");
        assertThat(invoices(value)).isEqualTo(1);
    }

    private Message<ConsumerRecord<String, String>> message(String key, String value, List<String> told) {
        ConsumerRecord<String, String> record = new ConsumerRecord<>("sales", 0, 0, key, value);
        record.headers().add("ce_id", value.getBytes(StandardCharsets.UTF_8));
        return Message.of(
                record,
                () -> {
                    told.add("ack with " + invoices(value));
                    return CompletableFuture.completedStage(null);
                },
                reason -> {
                    told.add("nack with " + invoices(value) + ": " + reason);
                    return CompletableFuture.completedStage(null);
                });
    }
}
