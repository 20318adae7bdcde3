package org.eeoutbox.it.classes;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TimeZone;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.eeoutbox.jackson.JacksonPayloads;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fires generated events under one locale and zone, and reads them under another. */
@Tag("smoke")
@SuppressWarnings("JavaUtilDate") // Applications still have it in their events.
class GeneratedEventsTest {
    private static final long SEED = Long.getLong("values.seed", 1);

    public record Numbers(
            boolean flag,
            byte tiny,
            short small,
            int whole,
            long large,
            float single,
            double real,
            BigInteger big,
            BigDecimal amount) {}

    public record Times(
            Instant instant,
            LocalDate day,
            LocalDateTime local,
            OffsetDateTime offset,
            ZonedDateTime zoned,
            Duration duration,
            Date date,
            Timestamp timestamp,
            java.sql.Date sqlDay) {}

    public static class Defaults {
        public String text = "initial";
        public Integer number = 7;
        public Thread.State state = Thread.State.NEW;
        public Optional<String> note;
        public char letter;
        public Defaults next;
    }

    @Outboxed(aggregate = "order", type = "generated", channel = "orders")
    @SuppressWarnings("ArrayRecordComponent") // Users write such events.
    public record Generated(
            @AggregateId UUID id, List<Numbers> numbers, Times times, Map<String, Defaults> defaults, byte[] bytes) {}

    abstract static class Contract {
        private final Random random = new Random(SEED);
        private final Locale locale = Locale.getDefault();
        private final TimeZone zone = TimeZone.getDefault();

        @Inject
        Event<Object> events;

        @AfterEach
        void restore() {
            Locale.setDefault(locale);
            TimeZone.setDefault(zone);
        }

        @Test
        void eachArrivesEqual(TestOutbox outbox) {
            List<Generated> fired = new ArrayList<>();
            List<String> days = new ArrayList<>();
            for (String place : List.of("de-DE Pacific/Auckland", "ar-EG America/Los_Angeles")) {
                enter(place);
                List<Generated> some = Stream.generate(this::event).limit(100).toList();
                outbox.inTransaction(() -> some.forEach(events::fire));
                fired.addAll(some);
                days.addAll(daysOf(some));
            }

            for (String place : List.of("de-DE Pacific/Auckland", "ar-EG America/Los_Angeles")) {
                enter(place);
                List<Generated> read = outbox.committed(Generated.class);
                // Such a date is a midnight of the JVM's zone, so its day is what counts.
                assertThat(daysOf(read)).isEqualTo(days);
                for (int i = 0; i < fired.size(); i++) {
                    assertThat(read.get(i))
                            .as("event %s of seed %s", i, SEED)
                            .usingRecursiveComparison()
                            .ignoringFields("times.sqlDay")
                            .isEqualTo(fired.get(i));
                }
            }
        }

        private static List<String> daysOf(List<Generated> all) {
            return all.stream()
                    .map(each -> String.valueOf(each.times().sqlDay()))
                    .toList();
        }

        private static void enter(String place) {
            String[] parts = place.split(" ", 2);
            Locale.setDefault(Locale.forLanguageTag(parts[0]));
            TimeZone.setDefault(TimeZone.getTimeZone(parts[1]));
        }

        private Generated event() {
            byte[] bytes = new byte[random.nextInt(5)];
            random.nextBytes(bytes);
            return new Generated(
                    new UUID(random.nextLong(), random.nextLong()),
                    Stream.generate(this::numbers).limit(random.nextInt(4)).toList(),
                    times(),
                    Map.of(text(), defaults()),
                    orNull(() -> bytes));
        }

        private Numbers numbers() {
            return new Numbers(
                    random.nextBoolean(),
                    (byte) random.nextInt(),
                    (short) random.nextInt(),
                    random.nextInt(),
                    random.nextLong() >> random.nextInt(64),
                    (float) (random.nextGaussian() * Math.pow(10, random.nextInt(-30, 30))),
                    random.nextGaussian() * Math.pow(10, random.nextInt(-300, 300)),
                    orNull(() -> new BigInteger(random.nextInt(1, 200), random)),
                    orNull(() -> BigDecimal.valueOf(random.nextLong(), random.nextInt(0, 30))));
        }

        private Times times() {
            Instant at = Instant.ofEpochSecond(random.nextLong(0, 4_000_000_000L), random.nextInt(1_000_000_000));
            return new Times(
                    orNull(() -> at),
                    orNull(() -> LocalDate.ofInstant(at, ZoneOffset.UTC)),
                    orNull(() -> LocalDateTime.ofInstant(at, ZoneOffset.UTC)),
                    orNull(() -> at.atOffset(ZoneOffset.ofHours(random.nextInt(-12, 13)))),
                    orNull(() -> at.atZone(ZoneId.of("Europe/Berlin"))),
                    orNull(() -> Duration.ofNanos(random.nextLong())),
                    orNull(() -> Date.from(at)),
                    orNull(() -> Timestamp.from(at)),
                    orNull(() -> java.sql.Date.valueOf(LocalDate.ofInstant(at, ZoneOffset.UTC))));
        }

        private Defaults defaults() {
            Defaults value = new Defaults();
            value.text = orNull(this::text);
            value.number = orNull(random::nextInt);
            value.state = orNull(() -> List.of(Thread.State.values()).get(random.nextInt(3)));
            value.note = Optional.ofNullable(orNull(this::text));
            value.letter = (char) random.nextInt(0xD800);
            value.next = random.nextBoolean() ? defaults() : null;
            return value;
        }

        private String text() {
            StringBuilder text = new StringBuilder();
            for (int i = random.nextInt(6); i > 0; i--) {
                text.appendCodePoint(random.nextBoolean() ? random.nextInt(128) : random.nextInt(0xE000, 0x1F700));
            }
            return text.toString();
        }

        private <T> T orNull(Supplier<T> value) {
            return random.nextInt(4) == 0 ? null : value.get();
        }
    }

    @Nested
    @OutboxTest(beans = Generated.class, exclude = JacksonPayloads.class)
    class WithJsonb extends Contract {}

    @Nested
    @OutboxTest(beans = Generated.class)
    class WithJackson extends Contract {}
}
