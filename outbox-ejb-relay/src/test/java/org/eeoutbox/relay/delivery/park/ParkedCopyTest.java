package org.eeoutbox.relay.delivery.park;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.tenant.TenantNames;
import org.junit.jupiter.api.Test;

class ParkedCopyTest {

    private static final Map.Entry<String, String> METHOD = Map.entry(ParkedCopy.METHOD, "shop.Billing.on");

    private static Envelope event(Map<String, String> attributes, Map<String, String> headers) {
        return new Envelope(EventMetadata.of(attributes, headers), new byte[] {0, -1, 7});
    }

    @Test
    void anyEventComesBackWhole() {
        Map<String, String> attributes = Map.of(
                "id", "a b", "type", "t".repeat(300), "partitionkey", "\0", "schemaversion", "x", "odd name", "=");
        Map<String, String> headers = Map.of(
                "tenant",
                "é",
                "ce.id",
                "mine",
                "outbox.header.1",
                "a=b",
                "x y",
                "",
                "ce_other",
                "1",
                "Content-Type",
                "a");

        Envelope restored =
                ParkedCopy.restore(ParkedCopy.of("orders@billing", event(attributes, headers), METHOD), false);

        assertThat(restored.metadata().attributes()).isEqualTo(attributes);
        assertThat(restored.metadata().headers())
                .containsAllEntriesOf(headers)
                .contains(METHOD)
                .hasSize(headers.size() + 1);
        assertThat((byte[]) restored.payload()).containsExactly(0, -1, 7);
    }

    @Test
    void onlyTheAttributeMakesACopyATenants() {
        Map<String, String> claim = Map.of("outboxtenant", "globex", "outbox_extensions", "outboxtenant");
        OutboxMessage named =
                ParkedCopy.of("orders@billing", event(Map.of("subject", "7", "outboxtenant", "acme"), claim), METHOD);
        OutboxMessage unnamed = ParkedCopy.of("orders@billing", event(Map.of("subject", "7"), claim), METHOD);

        assertThat(named.aggregateId()).isEqualTo("acme/7");
        assertThat(TenantNames.of(named)).contains("acme");
        assertThat(ParkedCopy.restore(named, false).metadata().tenant()).contains("acme");
        assertThat(ParkedCopy.restore(named, false).metadata().headers()).containsAllEntriesOf(claim);
        assertThat(TenantNames.of(unnamed)).isEmpty();
    }

    /** Later releases must read these rows. */
    @Test
    void theStoredFormatIsFixed() {
        Envelope event = event(
                Map.of(
                        "id",
                        "1",
                        "source",
                        "/shop",
                        "type",
                        "paid",
                        "aggregatetype",
                        "order",
                        "subject",
                        "7",
                        "datacontenttype",
                        "text/plain"),
                Map.of("tenant", "a", "x y", "z", "ce_id", "1"));

        assertThat(ParkedCopy.of("orders@billing", event, METHOD))
                .isEqualTo(OutboxMessage.about("order", "7")
                        .channel("orders@billing")
                        .type("paid")
                        .contentType("text/plain")
                        .payload(new byte[] {0, -1, 7})
                        .header("ce.id", "1")
                        .header("ce.source", "/shop")
                        .header("ce.type", "paid")
                        .header("ce.aggregatetype", "order")
                        .header("ce.subject", "7")
                        .header("outbox.method", "shop.Billing.on")
                        .header("tenant", "a")
                        .header("outbox.header.1", "x+y=z")
                        .build());
    }

    @Test
    void aRecordWithoutAKeyHoldsNothingBack() {
        assertThat(ParkedCopy.of("in@billing", event(Map.of(), Map.of()), METHOD)
                        .ordered())
                .isFalse();
    }

    @Test
    void headersAboveTheLimitOfAFiredEventAreKeptWhole() {
        Envelope large = event(Map.of(), Map.of("large", "x".repeat(OutboxMessage.MAX_HEADERS)));

        OutboxMessage copy = ParkedCopy.of("in@billing", large, METHOD);

        assertThat(ParkedCopy.restore(copy, false).metadata().headers())
                .containsAllEntriesOf(large.metadata().headers());
        assertThatThrownBy(() -> copy.toBuilder().channel("in").build()).hasMessageContaining("the limit is 65536");
    }
}
