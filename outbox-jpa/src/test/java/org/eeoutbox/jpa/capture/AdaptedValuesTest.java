package org.eeoutbox.jpa.capture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.bind.adapter.JsonbAdapter;
import jakarta.json.bind.annotation.JsonbTypeAdapter;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;

/** A property's own adapter wins over the way in which the outbox reads a value type of the JDK. */
public class AdaptedValuesTest {

    private static final Currency EUR = Currency.getInstance("EUR");

    public static class Code implements JsonbAdapter<Currency, String> {
        @Override
        public String adaptToJson(Currency currency) {
            return currency.getCurrencyCode();
        }

        @Override
        public Currency adaptFromJson(String code) {
            return Currency.getInstance(code);
        }
    }

    public static class Tag implements JsonbAdapter<Locale, String> {
        @Override
        public String adaptToJson(Locale locale) {
            return locale.toLanguageTag();
        }

        @Override
        public Locale adaptFromJson(String tag) {
            return Locale.forLanguageTag(tag);
        }
    }

    public record Price(@JsonbTypeAdapter(Code.class) Currency currency) {}

    public record Exchange(Currency from, Price price, List<Currency> via) {}

    public record Zones(TimeZone named, SimpleTimeZone simple) {}

    public static class Profile {
        @JsonbTypeAdapter(Tag.class)
        public Locale locale;
    }

    @Test
    void aRecordComponentIsReadByItsAdapter() {
        assertThat(json(new Price(EUR))).isEqualTo("{\"currency\":\"EUR\"}");
        assertThat(roundTrip(new Price(EUR))).isEqualTo(new Price(EUR));
    }

    @Test
    void aFieldIsReadByItsAdapter() {
        Profile profile = new Profile();
        profile.locale = Locale.GERMANY;

        assertThat(((Profile) roundTrip(profile)).locale).isEqualTo(Locale.GERMANY);
    }

    @Test
    void oneEventMayHaveATypeWithAndWithoutAnAdapter() {
        Exchange exchange = new Exchange(Currency.getInstance("USD"), new Price(EUR), List.of(EUR));

        assertThat(roundTrip(exchange)).isEqualTo(exchange);
    }

    @Test
    void aZoneGetsItsDeclaredClass() {
        Zones zones = new Zones(TimeZone.getTimeZone("Europe/Berlin"), new SimpleTimeZone(0, "UTC"));

        assertThat(roundTrip(zones)).isEqualTo(zones);
    }

    @Test
    void anExplicitNullStaysNull() {
        assertThat(JsonbPayloadSerializer.reader().read("{\"from\":null,\"price\":null,\"via\":[]}", Exchange.class))
                .isEqualTo(new Exchange(null, null, List.of()));
        assertThat(JsonbPayloadSerializer.reader().read("{\"named\":null,\"simple\":null}", Zones.class))
                .isEqualTo(new Zones(null, null));
    }

    private static String json(Object event) {
        return new String(new JsonbPayloadSerializer().serialize(event), UTF_8);
    }

    private static Object roundTrip(Object event) {
        return JsonbPayloadSerializer.reader().read(json(event), event.getClass());
    }
}
