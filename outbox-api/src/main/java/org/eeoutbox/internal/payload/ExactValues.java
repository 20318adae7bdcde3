package org.eeoutbox.internal.payload;

import jakarta.json.stream.JsonParser.Event;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.net.MalformedURLException;
import java.net.URL;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.eeoutbox.internal.payload.ValueShape.Scalar;
import org.jspecify.annotations.Nullable;

/**
 * The JSON values that a library reads into each type without changing them. A value that the library rejects by itself
 * may pass here.
 */
public enum ExactValues {
    /** Yasson, which also takes the last element of an array for a single value. */
    JSONB,
    /** Jackson's own deserializers, with the default mapper's settings. */
    JACKSON;

    /** A language, a country and a variant. Jackson would take a script for the country. */
    private static final Pattern LOCALE = Pattern.compile("[A-Za-z]{0,8}([_-]([A-Za-z]{2}|\\d{3})?([_-].*)?)?");

    /**
     * Describes a type.
     *
     * @param type a primitive, an enum, or a class of the JDK that is no container
     * @return its shape
     */
    public Scalar of(Class<?> type) {
        return of(type, rule(MethodType.methodType(type).wrap().returnType()));
    }

    /** The rule decides about strings, numbers and booleans. */
    private Scalar of(Class<?> type, Predicate<JsonToken> rule) {
        boolean temporal = TemporalAccessor.class.isAssignableFrom(type);
        boolean blankIsNull = this == JACKSON && type != char.class && type != Character.class;
        return new Scalar(
                type,
                token -> switch (token.kind()) {
                    case START_OBJECT -> true;
                    // Jackson has times in the form [2027,1,5], and reads some shorter arrays as null.
                    case START_ARRAY -> this == JACKSON && (!temporal || token.size() > 1);
                    case VALUE_NULL -> !type.isPrimitive();
                    case VALUE_STRING ->
                        (blankIsNull
                                        && (token.text().isBlank()
                                                || (type.isPrimitive()
                                                        && token.text().equals("null"))))
                                ? !type.isPrimitive()
                                : rule.test(token);
                    default -> rule.test(token);
                },
                /* formatted= */ false);
    }

    /**
     * Describes a date or a time that has a pattern.
     *
     * @param type its class
     * @param pattern that of its annotation
     * @param locale that of the pattern's names
     * @return a shape that rejects a date which does not exist
     */
    public ValueShape ofDate(Class<?> type, String pattern, Locale locale) {
        try {
            Predicate<String> exists = this == JACKSON && !TemporalAccessor.class.isAssignableFrom(type)
                    ? ExactTimes.withDateFormat(pattern, locale)
                    : ExactTimes.withFormatter(pattern, locale);
            return new Scalar(
                    type,
                    token -> token.kind() != Event.VALUE_STRING || exists.test(token.text()),
                    /* formatted= */ true);
        } catch (IllegalArgumentException _) {
            // Such as the constants of JsonbDateFormat, which are no patterns.
            return ValueShape.ANY;
        }
    }

    /** {@return the shape of a {@code byte[]}'s elements, which other languages write without a sign} */
    public Scalar ofByteInArray() {
        return of(byte.class, between(Byte.MIN_VALUE, 255));
    }

    private Predicate<JsonToken> rule(Class<?> type) {
        if (type == Boolean.class || type == AtomicBoolean.class) {
            return token -> token.text().equalsIgnoreCase("true")
                    || token.text().equalsIgnoreCase("false")
                    || token.text().equals("0")
                    || (this == JACKSON && token.text().equals("1"));
        }
        if (type == Character.class) {
            return token -> token.text().length() == 1 && (this == JSONB || token.kind() == Event.VALUE_STRING);
        }
        if (Number.class.isAssignableFrom(type)
                || type == OptionalInt.class
                || type == OptionalLong.class
                || type == OptionalDouble.class) {
            return ofNumber(type);
        }
        if (type == URL.class) {
            return token -> isUrl(token.text());
        }
        if (type == UUID.class && this == JSONB) {
            return token -> token.text().length() == 36;
        }
        if (type == Locale.class && this == JACKSON) {
            return token -> token.kind() == Event.VALUE_STRING
                    && LOCALE.matcher(token.text()).matches();
        }
        if (type == TimeZone.class && this == JACKSON) {
            // TimeZone turns an unknown id into GMT.
            return token -> token.text().equals("GMT")
                    || !TimeZone.getTimeZone(token.text()).getID().equals("GMT");
        }
        return this == JACKSON ? ExactTimes.withJackson(type) : ExactTimes.withJsonb(type);
    }

    private static Predicate<JsonToken> ofNumber(Class<?> type) {
        if (type == Byte.class) {
            return between(Byte.MIN_VALUE, Byte.MAX_VALUE);
        } else if (type == Short.class) {
            return between(Short.MIN_VALUE, Short.MAX_VALUE);
        } else if (type == Integer.class || type == OptionalInt.class || type == AtomicInteger.class) {
            return between(Integer.MIN_VALUE, Integer.MAX_VALUE);
        } else if (type == Long.class || type == OptionalLong.class || type == AtomicLong.class) {
            return between(Long.MIN_VALUE, Long.MAX_VALUE);
        } else if (type == Float.class) {
            return floating(24, value -> (float) value);
        } else if (type == Double.class || type == OptionalDouble.class) {
            return floating(53, value -> value);
        } else if (type == BigInteger.class) {
            return ifNumber(ExactValues::isWhole);
        }
        return token -> {
            JsonTokens.requireFewDigits(token.text());
            return true;
        };
    }

    private static Predicate<JsonToken> between(long min, long max) {
        BigDecimal lowest = BigDecimal.valueOf(min);
        BigDecimal highest = BigDecimal.valueOf(max);
        return ifNumber(number -> number.compareTo(lowest) >= 0 && number.compareTo(highest) <= 0 && isWhole(number));
    }

    private static boolean isWhole(BigDecimal number) {
        return number.scale() <= 0 || number.stripTrailingZeros().scale() <= 0;
    }

    /**
     * A floating-point property may get a rounded fraction. But the number must not become zero or infinite, and where the
     * type has gaps between whole numbers, all digits that were sent must survive.
     */
    private static Predicate<JsonToken> floating(int bits, DoubleUnaryOperator narrow) {
        return token -> {
            BigDecimal sent = number(token);
            if (sent == null) {
                // NaN and the infinities pass, but not Java's literals, such as 12d.
                return token.text().chars().noneMatch(Character::isDigit);
            }
            double read = narrow.applyAsDouble(sent.doubleValue());
            if (Math.abs(read) < Math.scalb(1.0, bits)) {
                return read != 0 || sent.signum() == 0;
            }
            if (Double.isInfinite(read)) {
                return false;
            }
            String printed = bits == 24 ? Float.toString((float) read) : Double.toString(read);
            MathContext digits = new MathContext(sent.stripTrailingZeros().precision());
            return new BigDecimal(printed).compareTo(sent) == 0
                    || new BigDecimal(read).round(digits).compareTo(sent) == 0;
        };
    }

    static Predicate<JsonToken> ifNumber(Predicate<BigDecimal> rule) {
        return token -> {
            BigDecimal number = number(token);
            return number == null || rule.test(number);
        };
    }

    private static @Nullable BigDecimal number(JsonToken token) {
        JsonTokens.requireFewDigits(token.text());
        try {
            return new BigDecimal(token.text().strip());
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /** Yasson reads a malformed one as null, and prints it. */
    @SuppressWarnings("deprecation") // The libraries call this constructor, which accepts more than a URI does.
    private static boolean isUrl(String text) {
        try {
            return !new URL(text).getProtocol().isEmpty();
        } catch (MalformedURLException e) {
            return false;
        }
    }
}
