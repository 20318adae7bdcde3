package org.eeoutbox.jackson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.internal.payload.FieldsHeader;
import org.eeoutbox.internal.payload.NameMismatchException;
import org.eeoutbox.internal.payload.PayloadCheck;
import org.eeoutbox.internal.payload.PayloadOrigin;
import org.junit.jupiter.api.Test;

class JacksonShapesTest {
    public record Line(
            @JsonProperty("sku") String item,
            @JsonAlias("pieces") int count) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes(@JsonSubTypes.Type(name = "line", value = Named.class))
    public interface Part {}

    public record Named(int count) implements Part {}

    public record Cart(List<Line> lines, Map<String, Line> gifts) {}

    /** Checks a payload that another release of the class has written, and that omits no null. */
    private static String check(String json, Class<?> type) {
        FieldsHeader complete = new FieldsHeader(Set.of(), Set.of(), Set.of());
        return PayloadCheck.check(
                json.replace('\'', '"'),
                type,
                new JacksonPayloads().shapeOf(type),
                new PayloadOrigin(PayloadOrigin.Relation.SAME, false, () -> Optional.of(complete)));
    }

    private static void assertRenamed(String json, Class<?> type, String from, String to) {
        assertThatThrownBy(() -> check(json, type))
                .isInstanceOf(NameMismatchException.class)
                .hasMessageContaining("lacks '" + to + "' and has '" + from + "'");
    }

    private static void assertPasses(String json, Class<?> type) {
        assertThat(check(json, type)).isEqualTo(json.replace('\'', '"'));
    }

    @Test
    void findsARenameAtAnyDepth() {

        assertRenamed("{'sku':'a','quantity':1}", Line.class, "quantity", "count");
        assertRenamed("{'lines':[{'sku':'a','quantity':1}]}", Cart.class, "quantity", "count");
        assertRenamed("{'gifts':{'ann':{'sku':'a','quantity':1}}}", Cart.class, "quantity", "count");
    }

    @Test
    void followsANamedSubtype() {
        assertPasses("{'@type':'line'}", Part.class);
        assertRenamed("{'quantity':1,'@type':'line'}", Part.class, "quantity", "count");
        assertThatThrownBy(() -> check("{'@type':'line','count':1.5}", Part.class))
                .hasMessageContaining("its 'count'");
    }

    @Test
    void leavesTheValuesOfAnApplicationsOwnMapperAlone() {
        String json = "{\"count\":12.5}";

        assertThat(PayloadCheck.check(
                        json,
                        Line.class,
                        new JacksonPayloads(new ObjectMapper()).shapeOf(Line.class),
                        PayloadOrigin.UNKNOWN))
                .isEqualTo(json);
    }

    @Test
    void extraOrMissingPropertiesAloneAreOrdinary() {
        assertPasses("{'sku':'a','count':1,'colour':'red'}", Line.class);
        assertPasses("{'sku':'a','pieces':1}", Line.class);
        assertPasses("{'gifts':{'ann':{'count':1}}}", Cart.class);
    }
}
