package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import jakarta.json.bind.annotation.JsonbNillable;
import jakarta.json.bind.annotation.JsonbSubtype;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import java.nio.charset.StandardCharsets;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import org.eeoutbox.internal.payload.FieldsHeader;
import org.eeoutbox.internal.payload.PayloadCheck;
import org.eeoutbox.internal.payload.PayloadOrigin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A value that JSON-B alone would change arrives as it was fired, or its delivery fails. The fire succeeds. */
@SuppressWarnings("JavaUtilDate") // Applications still have it in their events.
public class ChangedValuesTest {

    public static class Base {
        public String name = "a";
    }

    public static class Sub extends Base {
        public int extra = 1;
    }

    public static class Same extends Base {}

    @JsonbTypeInfo(@JsonbSubtype(alias = "dog", type = Dog.class))
    public static class Pet {}

    public static class Dog extends Pet {
        public int tricks = 1;
    }

    public static class Cat extends Pet {
        public int lives = 9;
    }

    public static class Box<T> {
        public T content;
    }

    public static class BaseBox extends Box<Base> {}

    public static class Order {
        public String status = "NEW";
        public String note;
    }

    public static class Nillable {
        @JsonbNillable
        public String status = "NEW";
    }

    public record Dated(Date at) {}

    public record One(Base part) {}

    public record Many(Map<String, List<Base>> parts) {}

    public record Boxed(Box<Base> box) {}

    public record Owner(Pet pet) {}

    @SuppressWarnings("rawtypes")
    public record Raw(List<String> typed, List items) {}

    static Stream<Arguments> lost() {
        return Stream.of(
                arguments(new One(new Sub()), "'extra'", "One: its 'part'"),
                arguments(new Many(Map.of("a", List.of(new Base(), new Sub()))), "'extra'", "Many: its 'parts'"),
                arguments(new Boxed(filled(new Box<>())), "'extra'", "Box: its 'content'"),
                arguments(filled(new BaseBox()), "'extra'", "BaseBox: its 'content'"),
                arguments(new Owner(new Cat()), "'lives'", "Owner: its 'pet'"));
    }

    static Stream<Object> unchanged() {
        Nillable nillable = new Nillable();
        nillable.status = null;
        Order order = new Order();
        order.status = null;
        return Stream.of(
                order,
                new Dated(new Date(1)),
                new One(new Base()),
                new One(new Same()),
                new Owner(new Dog()),
                new Order(),
                nillable);
    }

    @ParameterizedTest
    @MethodSource("lost")
    void aSubclassesFieldFailsTheDelivery(Object event, String field, String property) {
        assertThatThrownBy(() -> deliver(event)).hasMessageContainingAll(field, property, "@JsonbTypeInfo");
    }

    @Test
    void aRawListIsReportedOnce() {
        assertThat(warnings(new Raw(List.of(), List.of(new One(new Base())))))
                .singleElement()
                .asString()
                .contains("OUTBOX-108", "as a Map", "Raw.items");
    }

    @Test
    void aDateOfASubclassKeepsItsMilliseconds() {
        Timestamp time = Timestamp.valueOf("2024-02-03 01:02:03.123456");

        assertThat(deliver(new Dated(time))).isEqualTo(new Dated(new Date(time.getTime())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTC", "Europe/Berlin", "America/Los_Angeles"})
    void aSqlDateInADatePropertyArrivesEqual(String zone) {
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone(zone));
        try {
            Dated event = new Dated(java.sql.Date.valueOf("2027-01-05"));

            assertThat(deliver(event)).isEqualTo(event);
            assertThat(warnings(event)).isEmpty();
        } finally {
            TimeZone.setDefault(before);
        }
    }

    private static Object deliver(Object event) {
        JsonbPayloadSerializer serializer = new JsonbPayloadSerializer();
        Class<?> type = event.getClass();
        String json = new String(serializer.serialize(event), StandardCharsets.UTF_8);
        Set<Class<?>> classes = new Protection(serializer, Optional.empty(), true).classesOf(event);
        PayloadOrigin origin = new PayloadOrigin(
                PayloadOrigin.Relation.SAME,
                false,
                () -> FieldsHeader.of(json, type, serializer.shapeOf(type), classes));
        return JsonbPayloadSerializer.reader()
                .read(PayloadCheck.check(json, type, serializer.shapeOf(type), origin), type);
    }

    @ParameterizedTest
    @MethodSource("unchanged")
    void arrivesEqualWithoutAWarning(Object event) {
        assertThat(deliver(event)).usingRecursiveComparison().isEqualTo(event);
        assertThat(warnings(event)).isEmpty();
    }

    private static Box<Base> filled(Box<Base> box) {
        box.content = new Sub();
        return box;
    }

    /** Deploys the event's class in strict mode, and fires the event twice. */
    private static List<String> warnings(Object event) {
        List<String> warnings = new ArrayList<>();
        Logger log = Logger.getLogger("org.eeoutbox.capture");
        log.setFilter(line -> !warnings.add(new SimpleFormatter().formatMessage(line)));
        try {
            Protection protection = new Protection(new JsonbPayloadSerializer(), Optional.empty(), true);
            protection.check(event.getClass());
            protection.serializerOf(event);
            protection.serializerOf(event);
        } finally {
            log.setFilter(null);
        }
        return warnings;
    }
}
