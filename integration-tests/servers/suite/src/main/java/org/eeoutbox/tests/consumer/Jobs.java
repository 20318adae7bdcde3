package org.eeoutbox.tests.consumer;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.jspecify.annotations.NullMarked;

/** Local consumers of several kinds on one channel, and consumers of another producer's topics. */
@NullMarked
public final class Jobs {

    private Jobs() {}

    @Outboxed(aggregate = "job", type = "job.started", channel = "jobs")
    public record Started(@AggregateId UUID id, String mode) {}

    @Outboxed(aggregate = "job", type = "job.done", channel = "job-results")
    public record Done(@AggregateId UUID id, String mode) {}

    /** As from a jar that the producer shares. */
    @Outboxed(aggregate = "quote", type = "quote.made", channel = "quotes")
    public record Quote(@AggregateId UUID id, int price) {}

    public record Plain(UUID id, int price) {}

    @RequestScoped
    public static class Listeners {

        @Inject
        Calls calls;

        @Incoming("jobs")
        @Idempotent("audit")
        public CompletionStage<Void> audit(Message<Started> job) {
            calls.add("audit" + job.getPayload().id(), job.getPayload().mode());
            return job.ack();
        }

        @Incoming("jobs")
        public void text(String json) {
            calls.add("text", json);
        }

        @Incoming("job-results")
        @Idempotent("results")
        public void on(Done job) {
            calls.add(job.id(), job.mode());
        }

        @Incoming("quotes")
        @Idempotent("quoting")
        public void on(Quote quote) {
            if (quote.price() == 13 && calls.add("attempts" + quote.id(), "13") < 6) {
                throw new IllegalStateException("not yet");
            }
            calls.add(quote.id(), "quote " + quote.price());
        }

        @Incoming("plain")
        public void on(Plain plain) {
            calls.add(plain.id(), "plain " + plain.price());
        }
    }
}
