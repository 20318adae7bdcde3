package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.json.bind.annotation.JsonbNumberFormat;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbSubtype;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.eeoutbox.internal.payload.PayloadCheck;
import org.eeoutbox.internal.payload.PayloadOrigin;
import org.eeoutbox.internal.payload.ValueMismatchException;
import org.eeoutbox.jpa.payload.JsonbPayloadReader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The error for a value that does not fit names the property and its type, and quotes nothing of the payload. */
public class ValueMismatchTest {

    public enum Status {
        OPEN
    }

    @JsonbTypeInfo(@JsonbSubtype(alias = "card", type = Card.class))
    public interface Payment {}

    public record Card(Status state) implements Payment {}

    public static class Box<T> {
        public T content;
    }

    public record Line(@JsonbProperty("qty") short quantity) {}

    public record Order(
            Status status,
            Optional<Status> previous,
            List<Status> history,
            Map<String, Status> byUser,
            Map<Status, Integer> counts,
            Box<Status> box,
            Payment payment,
            List<Line> lines,
            UUID id,
            LocalDate day,
            Currency currency) {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    {'status':'SECRET'}                           | $Order: its 'status'   | constant of the enum | $Status.
                    {'previous':'SECRET'}                         | $Order: its 'previous' | constant of the enum | $Status.
                    {'history':['OPEN','SECRET']}                 | $Order: its 'history'  | constant of the enum | $Status.
                    {'byUser':{'SECRET':'SECRET'}}                | $Order: its 'byUser'   | constant of the enum | $Status.
                    {'counts':{'SECRET':1}}                       | $Order: its 'counts'   | constant of the enum | $Status.
                    {'box':{'content':'SECRET'}}                  | $Box: its 'content'    | constant of the enum | $Status.
                    {'payment':{'@type':'card','state':'SECRET'}} | $Card: its 'state'     | constant of the enum | $Status.
                    {'payment':{'@type':'SECRET'}}                | $Order: its 'payment'  | does not fit         | $Payment.
                    {'lines':[{'qty':1},{'qty':'SECRET'}]}        | $Line: its 'qty'       | does not fit         | short.
                    {'lines':[{'qty':99999999999}]}               | $Line: its 'qty'       | does not fit         | short.
                    {'lines':[{'qty':null}]}                      | $Line: its 'qty'       | does not fit         | short.
                    {'lines':['SECRET']}                          | $Order: its 'lines'    | does not fit         | $Line.
                    {'history':'SECRET'}                          | $Order: its 'history'  | does not fit         | List.
                    {'status':'OPEN','id':'SECRET'}               | $Order: its 'id'       | does not fit         | UUID.
                    {'day':'SECRET'}                              | $Order: its 'day'      | does not fit         | LocalDate.
                    {'currency':'SECRET'}                         | $Order: its 'currency' | does not fit         | Currency.
                    """)
    void namesThePropertyAndItsType(String json, String property, String problem, String type) {
        assertThatThrownBy(() -> read(json))
                .isInstanceOf(ValueMismatchException.class)
                .hasNoCause()
                .hasMessageContainingAll(property, problem, type, "Upcaster")
                .hasMessageNotContainingAny("SECRET", "9999", "constructor");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{'status':'OPEN'", "[]"})
    void blamesNoPropertyForAMalformedPayload(String json) {
        assertThatThrownBy(() -> read(json)).isNotInstanceOf(ValueMismatchException.class);
    }

    public record Item(@JsonbProperty("qty") int quantity) {}

    @SuppressWarnings("ArrayRecordComponent") // Users write such events.
    public record Transfer(
            long cents,
            Integer count,
            OptionalLong limit,
            List<Item> items,
            int[] codes,
            Map<String, Long> byUser,
            Box<Integer> box,
            BigDecimal rate) {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    {'cents':12.5}                              | $Transfer: its 'cents'
                    {'cents' : 125e-1 }                         | $Transfer: its 'cents'
                    {'cents':9223372036854775808}               | $Transfer: its 'cents'
                    {'cents':1,'count':2147483648}              | $Transfer: its 'count'
                    {'cents':1,'limit':-0.5}                    | $Transfer: its 'limit'
                    {'cents':1,'items':[{'qty':1},{'qty':1.5}]} | $Item: its 'qty'
                    {'cents':1,'codes':[1,4294967297]}          | $Transfer: its 'codes'
                    {'cents':1,'byUser':{'ann':0.5}}            | $Transfer: its 'byUser'
                    {'cents':1,'box':{'content':0.5}}           | $Box: its 'content'
                    """)
    void aNumberIsNotTruncated(String json, String property) {
        assertThatThrownBy(() -> read(json, Transfer.class))
                .isInstanceOf(ValueMismatchException.class)
                .hasMessageContainingAll(property, "does not fit");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    {'cents':12.0,'rate':0.5}                          | 12
                    {'cents':1.2E3,'count':null}                       | 1200
                    {'cents':'12','other':{'cents':0.5}}               | 12
                    {'cents':9223372036854775807,'count':-2147483648}  | 9223372036854775807
                    """)
    void aWholeNumberIsReadInAnySpelling(String json, long cents) {
        assertThat(read(json, Transfer.class).cents()).isEqualTo(cents);
    }

    public record Formatted(
            @JsonbNumberFormat(value = "#,##0.00", locale = "de")
            BigDecimal total,

            @JsonbNumberFormat(value = "#0.00", locale = "en")
            int count) {}

    @ParameterizedTest
    @ValueSource(strings = {"{'total':19.99}", "{'total':'19,99 EUR'}", "{'count':'19,99'}", "{'count':'12.50'}"})
    void aFormattedNumberIsReadWhole(String json) {
        assertThat(read("{'total':'1.019,99','count':'12.00'}", Formatted.class))
                .isEqualTo(new Formatted(new BigDecimal("1019.99"), 12));
        assertThatThrownBy(() -> read(json, Formatted.class)).isInstanceOf(ValueMismatchException.class);
    }

    private static <T> T read(String json, Class<T> type) {
        JsonbPayloadReader reader = JsonbPayloadSerializer.reader();
        return type.cast(reader.read(
                PayloadCheck.check(json.replace('\'', '"'), type, reader.shapeOf(type), PayloadOrigin.UNKNOWN), type));
    }

    private static void read(String json) {
        read(json, Order.class);
    }
}
