package org.eeoutbox.jpa.payload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentMap;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.jpa.capture.JsonbPayloadSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Collections and generic parts arrive as they were fired, or are refused before an event is stored. */
public class CollectionTypesTest {

    public record Line(String sku) {}

    public record Sequenced(SequencedSet<Line> lines, SequencedMap<String, Integer> stock) {}

    public record Nested(List<Sequenced> parts) {}

    public static class SequencedBean {
        public SequencedSet<String> tags;
    }

    public record Change<T>(T before, T after) {}

    public record Changed(Change<Integer> price) {}

    public record Text(CharSequence text) {}

    public record Elements(Iterable<String> elements) {}

    public record ByZone(Map<TimeZone, String> offices) {}

    public record Concurrent(ConcurrentMap<String, Integer> counts) {}

    @SuppressWarnings("UnusedTypeParameter") // It only tells the ids of different entities apart.
    public record Id<T>(long value) {}

    public record Reference<T>(Id<T> id) {}

    public record Typed(Reference<CharSequence> reference) {}

    public record Page<T>(List<T> items) {}

    public record Paged(Page<CharSequence> page) {}

    public record Bids(SortedSet<Integer> amounts) {}

    public record Auction(List<Bids> rounds) {}

    public record Prices(TreeMap<Integer, String> byAmount) {}

    public record Unsorted(Set<Integer> amounts) {}

    public record SortedAgain(SortedSet<Integer> amounts) {
        public SortedAgain {
            amounts = descending(amounts);
        }
    }

    private final JsonbPayloadSerializer serializer = new JsonbPayloadSerializer();
    private final PayloadInspector inspector = new PayloadInspector(true, true);

    @Test
    void sequencedSetsAndMapsArriveInOrder() {
        SequencedMap<String, Integer> stock = new LinkedHashMap<>();
        List.of("z", "a", "m").forEach(name -> stock.put(name, 1));
        List<Line> lines = List.of(new Line("z"), new Line("a"), new Line("m"));
        Nested event = new Nested(List.of(new Sequenced(new LinkedHashSet<>(lines), stock), new Sequenced(null, null)));

        Nested copy = (Nested) serializer.deserialize(serializer.serialize(event), Nested.class);

        assertThat(copy).isEqualTo(event);
        assertThat(copy.parts().getFirst().lines()).containsExactlyElementsOf(lines);
        assertThat(copy.parts().getFirst().stock().keySet()).containsExactly("z", "a", "m");
        assertThat(inspector.findings(Nested.class).isEmpty()).isTrue();
    }

    /** The tests' Yasson is 3.0.4, which reads no generic component. */
    @ParameterizedTest
    @ValueSource(classes = {SequencedBean.class, Changed.class, Text.class, Elements.class, ByZone.class, Paged.class})
    void aConsumerOfAnUnreadableTypeIsRefusedAndAProducerIsWarned(Class<?> type) {
        assertThat(problemsOfConsumer(type)).singleElement().asString().startsWith("JSON-B cannot read the ");
        assertThat(inspector.findings(type).warnings()).hasSize(1);
        assertThat(inspector.findings(type).omissions()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(classes = {Nested.class, Concurrent.class, Typed.class, Bids.class})
    void aConsumerOfAReadableTypeIsAccepted(Class<?> type) {
        assertThat(problemsOfConsumer(type)).isEmpty();
    }

    @Test
    void everyEventWhoseOrderWouldChangeIsRefused() {
        TreeMap<Integer, String> prices = new TreeMap<>(Comparator.reverseOrder());
        prices.putAll(Map.of(10, "a", 30, "b"));
        Bids bids = new Bids(descending(Set.of(10, 30)));
        fire(new Bids(new TreeSet<>(Set.of(10, 30))));

        Map.of(bids, "Bids.amounts", new Auction(List.of(bids)), "Bids.amounts", new Prices(prices), "Prices.byAmount")
                .forEach((event, place) -> assertThatThrownBy(() -> fire(event))
                        .isInstanceOf(OutboxPayloadException.class)
                        .hasMessageContainingAll(place, "comparator", "Declare a List"));
    }

    @Test
    void anOrderThatSurvivesOrIsNotDeclaredPasses() {
        SortedSet<Integer> ascending = new TreeSet<>(Integer::compare);
        ascending.addAll(Set.of(10, 30));

        for (Object event :
                List.of(new Bids(ascending), new SortedAgain(ascending), new Unsorted(descending(Set.of(10, 30))))) {
            fire(event);
            assertThat(serializer.deserialize(serializer.serialize(event), event.getClass()))
                    .isEqualTo(event);
        }
    }

    private void fire(Object event) {
        new ClassChecks(serializer, inspector).checkOrder(event, inspector.classesOf(event));
    }

    private static List<String> problemsOfConsumer(Class<?> type) {
        return JsonbPayloadSerializer.reader().readProblems(type, true, new SmallRyeConfigBuilder().build());
    }

    private static SortedSet<Integer> descending(Set<Integer> amounts) {
        SortedSet<Integer> sorted = new TreeSet<>(Comparator.reverseOrder());
        sorted.addAll(amounts);
        return sorted;
    }
}
