package org.eeoutbox.jackson;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.time.LocalDate;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.internal.payload.ValueMismatchException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The error for a value that does not fit names the property and its type, and quotes nothing of the payload. */
public class ValueMismatchTest {

    public enum Status {
        OPEN
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes(@JsonSubTypes.Type(name = "card", value = Card.class))
    public interface Payment {}

    public record Card(Status state) implements Payment {}

    public static class Box<T> {
        public T content;
    }

    public record Line(@JsonProperty("qty") int quantity) {}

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
                    {'lines':[{'qty':1},{'qty':'SECRET'}]}        | $Line: its 'qty'       | does not fit         | int.
                    {'lines':[{'qty':99999999999}]}               | $Line: its 'qty'       | does not fit         | int.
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

    private static void read(String json) {
        new JacksonPayloads().deserialize(json.replace('\'', '"').getBytes(UTF_8), Order.class);
    }
}
