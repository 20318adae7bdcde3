package org.eeoutbox.jpa.payload;

import static java.util.Map.entry;

import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.bind.JsonbException;
import jakarta.json.bind.adapter.JsonbAdapter;
import java.math.MathContext;
import java.math.RoundingMode;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Year;
import java.time.ZoneId;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import javax.xml.namespace.QName;
import org.jspecify.annotations.Nullable;

/** Reads the JDK's value types that JSON-B writes, mostly as beans, but cannot restore. A currency, a locale and a year may also be in Jackson's form. */
final class JdkValues {

    /** JSON-B selects an adapter by the type argument of its class, so each type needs a class. */
    private static final Map<Class<?>, Reader<?>> READERS = Map.ofEntries(
            entry(Currency.class, new Reader<Currency>(JdkValues::currency) {}),
            entry(Locale.class, new Reader<Locale>(JdkValues::anyLocale) {}),
            entry(Year.class, new Reader<Year>(JdkValues::year) {}),
            entry(TimeZone.class, new Reader<TimeZone>(JdkValues::zone) {}),
            entry(SimpleTimeZone.class, new Reader<SimpleTimeZone>(JdkValues::simpleZone) {}),
            entry(InetAddress.class, new Reader<InetAddress>(json -> address(json.asJsonObject())) {}),
            entry(
                    InetSocketAddress.class,
                    new Reader<InetSocketAddress>(json -> socketAddress(json.asJsonObject())) {}),
            entry(MathContext.class, new Reader<MathContext>(json -> mathContext(json.asJsonObject())) {}),
            entry(QName.class, new Reader<QName>(JdkValues::name) {}),
            entry(
                    AtomicInteger.class,
                    new Reader<AtomicInteger>(json -> new AtomicInteger(((JsonNumber) json).intValueExact())) {}),
            entry(
                    AtomicLong.class,
                    new Reader<AtomicLong>(json -> new AtomicLong(((JsonNumber) json).longValueExact())) {}));

    private JdkValues() {}

    /** For reading only. They are no deserializers, because Yasson would prefer those to a property's own adapter. */
    static JsonbAdapter<?, ?>[] adapters() {
        return READERS.values().toArray(JsonbAdapter<?, ?>[]::new);
    }

    static boolean reads(Class<?> type) {
        // A SimpleTimeZone loses its daylight saving rules.
        return (READERS.containsKey(type) && type != SimpleTimeZone.class) || InetAddress.class.isAssignableFrom(type);
    }

    private static String text(JsonValue json, String property) {
        return json.asJsonObject().getString(property);
    }

    private static Currency currency(JsonValue json) {
        return Currency.getInstance(json instanceof JsonString code ? code.getString() : text(json, "currencyCode"));
    }

    private static Year year(JsonValue json) {
        if (json instanceof JsonString digits) {
            return Year.parse(digits.getString());
        }
        return Year.of(
                json instanceof JsonNumber number
                        ? number.intValueExact()
                        : json.asJsonObject().getInt("value"));
    }

    private static Locale anyLocale(JsonValue json) {
        if (json instanceof JsonString tag) {
            return new Locale.Builder()
                    .setLanguageTag(tag.getString().replace('_', '-'))
                    .build();
        }
        return locale(json.asJsonObject());
    }

    /** Only {@code Locale.of} takes ill-formed parts, and only the builder a script. Extensions are not published. */
    private static Locale locale(JsonObject json) {
        Locale plain = Locale.of(text(json, "language"), text(json, "country"), text(json, "variant"));
        String script = json.getString("script", "");
        return script.isEmpty()
                ? plain
                : new Locale.Builder().setLocale(plain).setScript(script).build();
    }

    /** From its bytes, so that nothing is looked up. */
    private static InetAddress address(JsonObject json) {
        JsonArray numbers = json.getJsonArray("address");
        byte[] bytes = new byte[numbers.size()];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) numbers.getInt(i);
        }
        String host = json.getString("hostName", null);
        int scope = json.getInt("scopeId", 0);
        try {
            return scope == 0 ? InetAddress.getByAddress(host, bytes) : Inet6Address.getByAddress(host, bytes, scope);
        } catch (UnknownHostException e) {
            throw new JsonbException("An IP address has the wrong length.", e);
        }
    }

    private static InetSocketAddress socketAddress(JsonObject json) {
        return json.getBoolean("unresolved")
                ? InetSocketAddress.createUnresolved(text(json, "hostString"), json.getInt("port"))
                : new InetSocketAddress(address(json.getJsonObject("address")), json.getInt("port"));
    }

    private static MathContext mathContext(JsonObject json) {
        return new MathContext(json.getInt("precision"), RoundingMode.valueOf(text(json, "roundingMode")));
    }

    private static QName name(JsonValue json) {
        return new QName(text(json, "namespaceURI"), text(json, "localPart"), text(json, "prefix"));
    }

    /** Yasson returns a zone without daylight saving time. */
    private static TimeZone zone(JsonValue json) {
        String id = ((JsonString) json).getString();
        // getTimeZone(String) turns an unknown id into GMT.
        TimeZone named = TimeZone.getTimeZone(id);
        return named.getID().equals(id) ? named : TimeZone.getTimeZone(ZoneId.of(id));
    }

    private static SimpleTimeZone simpleZone(JsonValue json) {
        return new SimpleTimeZone(zone(json).getRawOffset(), ((JsonString) json).getString());
    }

    private abstract static class Reader<T> implements JsonbAdapter<T, JsonValue> {

        private final Function<JsonValue, T> conversion;

        Reader(Function<JsonValue, T> conversion) {
            this.conversion = conversion;
        }

        @Override
        public @Nullable T adaptFromJson(@Nullable JsonValue json) {
            return json == null || json.equals(JsonValue.NULL) ? null : conversion.apply(json);
        }

        @Override
        public JsonValue adaptToJson(T value) {
            throw new UnsupportedOperationException("This adapter only reads.");
        }
    }
}
