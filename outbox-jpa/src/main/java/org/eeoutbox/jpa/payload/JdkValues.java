package org.eeoutbox.jpa.payload;

import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.bind.JsonbException;
import jakarta.json.bind.serializer.DeserializationContext;
import jakarta.json.bind.serializer.JsonbDeserializer;
import jakarta.json.stream.JsonParser;
import java.lang.reflect.Type;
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

/** Reads the JDK's value types that JSON-B writes, mostly as beans, but cannot restore. */
final class JdkValues {

    /** JSON-B selects a deserializer by the type argument of its class, so each type needs a class. */
    private static final Map<Class<?>, JsonbDeserializer<?>> READERS = Map.of(
            Currency.class, new Reader<Currency>(json -> Currency.getInstance(text(json, "currencyCode"))) {},
            Locale.class, new Reader<Locale>(json -> locale(json.asJsonObject())) {},
            Year.class, new Reader<Year>(json -> Year.of(json.asJsonObject().getInt("value"))) {},
            TimeZone.class, new TimeZoneReader(),
            InetAddress.class, new Reader<InetAddress>(json -> address(json.asJsonObject())) {},
            InetSocketAddress.class, new Reader<InetSocketAddress>(json -> socketAddress(json.asJsonObject())) {},
            MathContext.class, new Reader<MathContext>(json -> mathContext(json.asJsonObject())) {},
            QName.class,
                    new Reader<QName>(json ->
                            new QName(text(json, "namespaceURI"), text(json, "localPart"), text(json, "prefix"))) {},
            AtomicInteger.class,
                    new Reader<AtomicInteger>(json -> new AtomicInteger(((JsonNumber) json).intValueExact())) {},
            AtomicLong.class, new Reader<AtomicLong>(json -> new AtomicLong(((JsonNumber) json).longValueExact())) {});

    private JdkValues() {}

    static JsonbDeserializer<?>[] deserializers() {
        return READERS.values().toArray(JsonbDeserializer<?>[]::new);
    }

    static boolean reads(Class<?> type) {
        return READERS.containsKey(type) || InetAddress.class.isAssignableFrom(type);
    }

    private static String text(JsonValue json, String property) {
        return json.asJsonObject().getString(property);
    }

    /** Only the constructor takes ill-formed parts, and only the builder a script. Extensions are not published. */
    private static Locale locale(JsonObject json) {
        Locale plain = new Locale(text(json, "language"), text(json, "country"), text(json, "variant"));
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

    /** Yasson returns a zone without daylight saving time. */
    private static final class TimeZoneReader implements JsonbDeserializer<TimeZone> {

        @Override
        public @Nullable TimeZone deserialize(JsonParser parser, DeserializationContext context, Type type) {
            String id = context.deserialize(String.class, parser);
            if (id == null) {
                return null;
            }
            // getTimeZone(String) turns an unknown id into GMT.
            TimeZone named = TimeZone.getTimeZone(id);
            TimeZone zone = named.getID().equals(id) ? named : TimeZone.getTimeZone(ZoneId.of(id));
            return type.equals(SimpleTimeZone.class) ? new SimpleTimeZone(zone.getRawOffset(), id) : zone;
        }
    }

    private abstract static class Reader<T> implements JsonbDeserializer<T> {

        private final Function<JsonValue, T> conversion;

        Reader(Function<JsonValue, T> conversion) {
            this.conversion = conversion;
        }

        @Override
        public @Nullable T deserialize(JsonParser parser, DeserializationContext context, Type type) {
            JsonValue json = context.deserialize(JsonValue.class, parser);
            return json == null || json.equals(JsonValue.NULL) ? null : conversion.apply(json);
        }
    }
}
