package org.eeoutbox.jpa.payload;

import jakarta.json.bind.annotation.JsonbNumberFormat;
import jakarta.json.stream.JsonParser.Event;
import java.math.BigDecimal;
import java.text.DecimalFormat;
import java.text.NumberFormat;
import java.text.ParsePosition;
import java.util.Locale;
import java.util.Optional;
import org.eeoutbox.internal.payload.ExactValues;
import org.eeoutbox.internal.payload.JsonToken;
import org.eeoutbox.internal.payload.ValueShape;

/** Checks the numbers that have a {@code JsonbNumberFormat}. JSON-B stops at the first character that the format lacks, as in "19,99". */
record FormattedNumbers(JsonbNumberFormat format, ValueShape.Scalar plain) {
    private static final int MAX_LENGTH = 1_000;

    /** Empty unless the type is a number, and the property has a format. */
    static Optional<ValueShape> of(Class<?> type, LocaleFormats.Mapped property) {
        return property.formats(JsonbNumberFormat.class).stream()
                .filter(any -> LocaleFormats.takesNumberFormat(property) && LocaleFormats.isNumber(type))
                .reduce((ofField, ofAccessor) -> ofAccessor)
                .map(format -> new ValueShape.Scalar(
                        type,
                        new FormattedNumbers(format, ExactValues.JSONB.of(type))::isExact,
                        /* formatted= */ true));
    }

    private boolean isExact(JsonToken token) {
        if (token.kind() != Event.VALUE_STRING && token.kind() != Event.VALUE_NUMBER) {
            return plain.exact().test(token);
        }
        if (token.text().length() > MAX_LENGTH) {
            return false;
        }
        Locale locale = format.locale().equals(JsonbNumberFormat.DEFAULT_LOCALE)
                ? Locale.getDefault()
                : Locale.forLanguageTag(format.locale());
        if (!(NumberFormat.getInstance(locale) instanceof DecimalFormat parser)) {
            return true;
        }
        parser.applyPattern(format.value());
        parser.setParseBigDecimal(true);
        ParsePosition end = new ParsePosition(0);
        Number parsed = parser.parse(token.text(), end);
        if (end.getIndex() < token.text().length()) {
            return false;
        }
        if (!(parsed instanceof BigDecimal number)) {
            return true;
        }
        // A JSON number has a decimal point, which another locale takes for a group's separator.
        return (token.kind() != Event.VALUE_NUMBER || number.compareTo(new BigDecimal(token.text())) == 0)
                && plain.exact().test(new JsonToken(Event.VALUE_NUMBER, number.toString(), 0));
    }
}
