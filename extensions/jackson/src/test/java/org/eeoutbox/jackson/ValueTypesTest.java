package org.eeoutbox.jackson;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.lang.reflect.Type;
import java.math.MathContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.time.MonthDay;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.Deque;
import java.util.EnumSet;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TimeZone;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.namespace.QName;
import org.eeoutbox.internal.payload.PayloadCheck;
import org.eeoutbox.internal.payload.PayloadOrigin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What commits arrives equal at a typed consumer, or the deployment warns. */
@SuppressWarnings("JavaUtilDate") // Applications still have it in their events.
public class ValueTypesTest {

    /** A subclass declares the type of the value. */
    public static class Event<T> {
        public T value;

        protected Event() {}

        Event(T value) {
            this.value = value;
        }

        @Override
        public String toString() {
            return getClass().getGenericSuperclass().getTypeName();
        }
    }

    public interface Shape {}

    public record Sku(String code) implements Shape {}

    public record Money(int amount, Currency currency) {
        public Money(int amount) {
            this(amount, null);
        }
    }

    public static class Immutable {
        public final String id;
        public final int count;

        Immutable(String id, int count) {
            this.id = id;
            this.count = count;
        }
    }

    static Stream<Event<?>> restored() {
        return Stream.of(
                new Event<Currency>(Currency.getInstance("EUR")) {},
                new Event<Locale>(Locale.forLanguageTag("zh-Hant-TW")) {},
                new Event<Locale>(Locale.ROOT) {},
                new Event<Locale>(Locale.forLanguageTag("de-CH-1996")) {},
                new Event<Locale>(Locale.forLanguageTag("th-TH-u-nu-thai")) {},
                new Event<Year>(Year.of(2024)) {},
                new Event<YearMonth>(YearMonth.of(2024, 2)) {},
                new Event<MonthDay>(MonthDay.of(2, 29)) {},
                new Event<TimeZone>(TimeZone.getTimeZone("Europe/Berlin")) {},
                new Event<ZoneId>(ZoneId.of("Europe/Berlin")) {},
                new Event<Date>(new Date(1_700_000_000_123L)) {},
                new Event<Timestamp>(Timestamp.valueOf("2024-02-03 01:02:03.123456789")) {},
                new Event<java.sql.Date>(java.sql.Date.valueOf("2024-02-03")) {},
                new Event<Time>(Time.valueOf("01:02:03")) {},
                new Event<URI>(URI.create("urn:a")) {},
                new Event<Charset>(UTF_8) {},
                new Event<QName>(new QName("urn:a", "b")) {},
                new Event<AtomicInteger>(new AtomicInteger(3)) {},
                new Event<AtomicLong>(new AtomicLong(Long.MAX_VALUE)) {},
                new Event<AtomicBoolean>(new AtomicBoolean(true)) {},
                new Event<CharSequence>("a") {},
                new Event<Optional<Currency>>(Optional.of(Currency.getInstance("EUR"))) {},
                new Event<Optional<Currency>>(Optional.empty()) {},
                new Event<List<Year>>(Arrays.asList(Year.of(1), null, Year.of(2))) {},
                new Event<List<AtomicLong>>(List.of(new AtomicLong(1), new AtomicLong(2))) {},
                new Event<Currency[]>(new Currency[] {Currency.getInstance("EUR")}) {},
                new Event<EnumSet<Month>>(EnumSet.of(Month.MAY)) {},
                new Event<SortedSet<String>>(new TreeSet<>(List.of("a"))) {},
                new Event<Deque<String>>(new ArrayDeque<>(List.of("a"))) {},
                new Event<ConcurrentMap<String, Integer>>(new ConcurrentHashMap<>(Map.of("a", 1))) {},
                new Event<Map<String, Currency>>(Map.of("a", Currency.getInstance("EUR"))) {},
                new Event<Map<Currency, Integer>>(
                        Map.of(Currency.getInstance("EUR"), 1, Currency.getInstance("USD"), 2)) {},
                new Event<Map<Locale, String>>(Map.of(Locale.GERMANY, "a")) {},
                new Event<Map<Year, Integer>>(Map.of(Year.of(2024), 1)) {},
                new Event<Map<YearMonth, Integer>>(Map.of(YearMonth.of(2024, 2), 1)) {},
                new Event<Map<LocalDate, Integer>>(Map.of(LocalDate.of(2024, 2, 3), 1)) {},
                new Event<Map<Instant, Integer>>(Map.of(Instant.EPOCH, 1)) {},
                new Event<Map<UUID, Integer>>(Map.of(new UUID(1, 2), 1)) {},
                new Event<Map<Long, Integer>>(Map.of(Long.MAX_VALUE, 1)) {},
                new Event<Map<Boolean, Integer>>(Map.of(true, 1)) {},
                new Event<Map<Month, Integer>>(Map.of(Month.MAY, 1)) {},
                new Event<Money>(new Money(1, Currency.getInstance("EUR"))) {});
    }

    static Stream<Event<?>> notWrittenWhole() {
        return Stream.of(
                new Event<Calendar>(
                        GregorianCalendar.from(ZonedDateTime.parse("2024-02-03T01:02:03+01:00[Europe/Berlin]"))) {},
                new Event<Path>(Path.of("a/b")) {},
                new Event<File>(new File("a/b")) {},
                new Event<InetAddress>(InetAddress.getLoopbackAddress()) {},
                new Event<InetSocketAddress>(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1)) {},
                new Event<InetSocketAddress>(InetSocketAddress.createUnresolved("shop", 1)) {},
                new Event<Pattern>(Pattern.compile("a", Pattern.DOTALL)) {},
                new Event<BitSet>(BitSet.valueOf(new long[] {5})) {});
    }

    static Stream<Event<?>> notRestored() {
        return Stream.of(
                new Event<MathContext>(MathContext.DECIMAL32) {},
                new Event<LongAdder>(new LongAdder()) {},
                new Event<Number>(5L) {},
                new Event<Object>(5L) {},
                new Event<Map<TimeZone, Integer>>(Map.of(TimeZone.getTimeZone("Europe/Berlin"), 1)) {},
                new Event<Map<Charset, Integer>>(Map.of(UTF_8, 1)) {},
                new Event<Map<Sku, Integer>>(Map.of(new Sku("a"), 1)) {},
                new Event<Shape>(new Sku("a")) {},
                new Event<Immutable>(new Immutable("a", 1)) {});
    }

    @ParameterizedTest
    @MethodSource("restored")
    void arrivesEqualWithoutAWarning(Event<?> event) {
        Object received = roundTrip(event).value;

        // Atomics, arrays and deques have no equals().
        assertThat(received)
                .satisfiesAnyOf(
                        value -> assertThat(value).isEqualTo(event.value),
                        value -> assertThat(event.value)
                                .hasToString(value.toString())
                                .matches(ValueTypesTest::hasNoEquals));
        assertThat(warnings(event)).isEmpty();
    }

    private static boolean hasNoEquals(Object value) {
        return value instanceof Deque<?>
                || (value instanceof List<?> list
                        ? hasNoEquals(list.get(0))
                        : value.getClass().getName().contains("Atomic"));
    }

    @ParameterizedTest
    @MethodSource("notRestored")
    void isReportedAtDeployment(Event<?> event) {
        assertThat(warnings(event)).hasSize(1);
    }

    @ParameterizedTest
    @MethodSource("notWrittenWhole")
    void isRefusedAtDeployment(Event<?> event) {
        assertThat(new JacksonPayloads().omissions(event.getClass()))
                .singleElement()
                .asString()
                .contains("would not have the whole");
    }

    private static Event<?> roundTrip(Event<?> event) {
        JacksonPayloads payloads = new JacksonPayloads();
        Type type = event.getClass().getGenericSuperclass();
        String json = PayloadCheck.check(
                new String(payloads.serialize(event), UTF_8), type, payloads.shapeOf(type), PayloadOrigin.UNKNOWN);
        return (Event<?>) payloads.deserialize(json.getBytes(UTF_8), type);
    }

    @Test
    void aSqlDateKeepsItsDayWestOfGreenwich() {
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("America/New_York"));
        try {
            Event<java.sql.Date> event = new Event<>(java.sql.Date.valueOf("2024-02-03")) {};
            assertThat(roundTrip(event).value).isEqualTo(event.value);
        } finally {
            TimeZone.setDefault(before);
        }
    }

    /** Without the warning that the anonymous class of the event has no usable constructor. */
    private static List<String> warnings(Event<?> event) {
        return new JacksonPayloads()
                .warnings(event.getClass()).stream()
                        .filter(warning ->
                                !warning.contains("get the " + event.getClass().getName() + " as"))
                        .toList();
    }
}
