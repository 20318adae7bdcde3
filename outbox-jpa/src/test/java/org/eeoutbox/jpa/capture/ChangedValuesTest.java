package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;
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
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A value that a typed consumer would get changed is reported once, and never refused. */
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

    static Stream<Arguments> changed() {
        Order order = new Order();
        order.status = null;
        return Stream.of(
                arguments(new Dated(java.sql.Date.valueOf("2024-02-03")), "java.sql.Date in ", "Dated.at"),
                arguments(new Dated(Timestamp.valueOf("2024-02-03 01:02:03.123456")), "Timestamp in ", "Dated.at"),
                arguments(new One(new Sub()), "[extra]", "One.part"),
                arguments(new Many(Map.of("a", List.of(new Base(), new Sub()))), "[extra]", "Many.parts"),
                arguments(new Boxed(filled(new Box<>())), "[extra]", "Box.content"),
                arguments(filled(new BaseBox()), "[extra]", "BaseBox.content"),
                arguments(new Owner(new Cat()), "@JsonbTypeInfo", "Owner.pet"),
                arguments(new Raw(List.of(), List.of(new One(new Base()))), "as a Map", "Raw.items"),
                arguments(order, "@JsonbNillable", "Order.status"));
    }

    static Stream<Object> unchanged() {
        Nillable nillable = new Nillable();
        nillable.status = null;
        return Stream.of(
                new Dated(new Date(1)),
                new One(new Base()),
                new One(new Same()),
                new Owner(new Dog()),
                new Order(),
                nillable);
    }

    @ParameterizedTest
    @MethodSource("changed")
    void isReportedOnce(Object event, String cause, String property) {
        assertThat(warnings(event)).singleElement().asString().contains("OUTBOX-108", cause, property);
    }

    @ParameterizedTest
    @MethodSource("unchanged")
    void arrivesEqualWithoutAWarning(Object event) {
        String json = new String(new JsonbPayloadSerializer().serialize(event), StandardCharsets.UTF_8);

        assertThat(JsonbPayloadSerializer.reader().read(json, event.getClass()))
                .usingRecursiveComparison()
                .isEqualTo(event);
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
