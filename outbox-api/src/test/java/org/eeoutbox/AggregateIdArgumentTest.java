package org.eeoutbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import jakarta.persistence.Entity;
import java.math.BigInteger;
import java.nio.CharBuffer;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The methods that take an aggregate's id in the types of {@link AggregateId}. */
class AggregateIdArgumentTest {

    enum Region {
        NORTH {
            @Override
            public String toString() {
                return "The north";
            }
        }
    }

    record OrderId(Long value) {}

    record Slot(String label, @AggregateId(allowZero = true) int number) {}

    record Pair(int left, int right) {}

    record Secret(@Sensitive String value) {}

    @Entity
    static class Order {
        long id = 1;
    }

    static Stream<Arguments> ids() {
        UUID uuid = new UUID(1, 2);
        return Stream.of(
                arguments(42, "42"),
                arguments(-42L, "-42"),
                arguments((short) 42, "42"),
                arguments(BigInteger.TEN, "10"),
                arguments(uuid, uuid.toString()),
                arguments("0", "0"),
                arguments(CharBuffer.wrap("a"), "a"),
                arguments(Region.NORTH, "NORTH"),
                arguments(new OrderId(42L), "42"),
                arguments(new Slot("first", 0), "0"));
    }

    @ParameterizedTest
    @MethodSource("ids")
    void anIdHasOneTextEverywhere(Object id, String text) {
        assertThat(idOf(OutboxMessage.about("order", id))).isEqualTo(text);
        assertThat(idOf(OutboxMessage.about("order", "other").aggregateId(id))).isEqualTo(text);
        assertThat(AggregateRef.of("order", id)).isEqualTo(AggregateRef.of("order", text));
        assertThat(AggregateRef.ofTenant("acme", "order", id)).isEqualTo(AggregateRef.ofTenant("acme", "order", text));
        EventCriteria all = EventCriteria.in(EventState.QUARANTINED);
        assertThat(all.aggregateId(id)).usingRecursiveComparison().isEqualTo(all.aggregateId(text));
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                arguments(null, "is null. If the database generates it, call em.flush()"),
                arguments(new OrderId(null), "that contains null"),
                arguments(1.5, "is a java.lang.Double. Use a String, a UUID, an integer or an enum."),
                arguments(Optional.of(1), "is a java.util.Optional"),
                arguments(new Pair(1, 2), "A value object needs one field"),
                arguments(new Order(), "A value object needs one field"),
                arguments(new Secret("hidden"), "is @Sensitive"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void anIdWithoutAStableTextIsRefused(Object id, String message) {
        assertThatThrownBy(() -> OutboxMessage.about("order", id))
                .isInstanceOf(OutboxMessageException.class)
                .hasMessageContaining(message);
        assertThatThrownBy(() -> AggregateRef.of("order", id))
                .isInstanceOf(OutboxOperationException.class)
                .hasMessageContaining(message);
    }

    @Test
    void anIdThatIsNotGeneratedYetBeginsNoMessageButCanBeSearched() {
        assertThatThrownBy(() -> OutboxMessage.about("order", 0L)).hasMessageContaining("pass it as the String \"0\"");
        assertThatThrownBy(() -> OutboxMessage.about("order", new OrderId(0L))).hasMessageContaining("em.flush()");
        assertThat(AggregateRef.of("order", 0).id()).isEqualTo("0");
    }

    @Test
    void aNullLiteralAndAMethodReferenceStillChooseTheStringForm() {
        BiFunction<String, String, OutboxMessage.Builder> about = OutboxMessage::about;

        assertThat(idOf(OutboxMessage.about("order", null).aggregateId("42"))).isEqualTo("42");
        assertThat(idOf(about.apply("order", null).aggregateId("42"))).isEqualTo("42");
    }

    private static String idOf(OutboxMessage.Builder message) {
        return message.type("order.placed").build().aggregateId();
    }
}
