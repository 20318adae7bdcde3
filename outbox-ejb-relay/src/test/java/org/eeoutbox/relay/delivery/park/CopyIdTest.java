package org.eeoutbox.relay.delivery.park;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.eeoutbox.OutboxMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CopyIdTest {

    private static OutboxMessage.Builder copy(String aggregate) {
        return OutboxMessage.about("order", aggregate).channel("orders@billing").type("paid");
    }

    private static OutboxMessage.Builder numbered(String aggregate) {
        return copy(aggregate)
                .header("ce.id", "1")
                .header("ce.subject", "a")
                .header("ce.sequence", "1")
                .header("outbox.offset", "5");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void messagesThatDifferNeverMerge(boolean inbox) {
        List<OutboxMessage.Builder> copies = List.of(
                numbered("a"),
                numbered("b"),
                numbered("a").channel("orders@mailer"),
                numbered("a").payload(new byte[0]),
                numbered("a").payload(new byte[] {1}),
                numbered("a").contentType("text/plain"),
                numbered("a").header("ce.source", "/other"),
                numbered("a").header("tenant", "1"),
                numbered("a").header("tenant1", ""));

        assertThat(copies).map(each -> CopyId.of(each.build(), inbox)).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({
        "JMSXDeliveryCount, false, true",
        "outbox.method, false, true",
        "outbox.taken-by, false, true",
        "outbox.unknown-to, true, false",
        "outbox.offset, true, true",
        "outbox.offset, false, false",
        "JMSMessageID, true, true",
        "traceparent, true, true"
    })
    void aRedeliveryMergesAndWithTheInboxAProducersDuplicateDoes(
            String differingHeader, boolean inbox, boolean merges) {
        UUID first = CopyId.of(numbered("a").build(), inbox);
        UUID second = CopyId.of(numbered("a").header(differingHeader, "6").build(), inbox);

        assertThat(first.equals(second)).isEqualTo(merges);
    }

    @Test
    void equalRecordsWithoutASequenceDifferByTheirOffsets() {
        assertThat(List.of("5", "5", "6").stream()
                        .map(offset -> copy("a").header("ce.id", "1").header("outbox.offset", offset))
                        .map(each -> CopyId.of(each.build(), true))
                        .distinct())
                .hasSize(2);
    }

    @Test
    void equalMessagesWithoutAnyIdAreBothKept() {
        OutboxMessage copy = copy("a").build();

        assertThat(CopyId.of(copy, false)).isNotEqualTo(CopyId.of(copy, false));
    }
}
