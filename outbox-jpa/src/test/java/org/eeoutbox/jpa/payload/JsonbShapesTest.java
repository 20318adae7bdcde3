package org.eeoutbox.jpa.payload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbSubtype;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.internal.payload.FieldsHeader;
import org.eeoutbox.internal.payload.NameMismatchException;
import org.eeoutbox.internal.payload.PayloadCheck;
import org.eeoutbox.internal.payload.PayloadOrigin;
import org.junit.jupiter.api.Test;

class JsonbShapesTest {
    public record Line(@JsonbProperty("sku") String item, int count) {
        public int getTwice() {
            return 2 * count;
        }
    }

    public record Cart(List<Line> lines, Map<String, Line> gifts) {}

    public static class Account {
        public String name = "";

        @JsonbTransient
        public String cache = "";

        public void setAlias(String alias) {
            name = alias;
        }
    }

    @JsonbTypeInfo(@JsonbSubtype(alias = "card", type = Card.class))
    public interface Payment {}

    public static class Card implements Payment {
        public String number = "";
    }

    /** Checks a payload that another release of the class has written, and that omits no null. */
    private static String check(String json, Class<?> type) {
        FieldsHeader complete = new FieldsHeader(Set.of(), Set.of(), Set.of());
        return PayloadCheck.check(
                json.replace('\'', '"'),
                type,
                new JsonbShapes().of(type),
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
        assertRenamed("{'lines':[{'sku':'a','count':1},{'sku':'a','quantity':1}]}", Cart.class, "quantity", "count");
        assertRenamed("{'gifts':{'ann':{'sku':'a','quantity':1}}}", Cart.class, "quantity", "count");
        assertRenamed("{'@type':'card','pan':'1'}", Payment.class, "pan", "number");
        assertRenamed("{'pan':'1','x':{'@type':'other'},'@type':'card'}", Payment.class, "pan', 'x", "number");
    }

    @Test
    void extraOrMissingPropertiesAloneAreOrdinary() {
        assertPasses("{'sku':'a','count':1,'colour':'red'}", Line.class);
        assertPasses("{'sku':null,'count':1,'colour':'red'}", Line.class);
        assertPasses("{'count':1,'twice':2}", Line.class);
        assertPasses("{'gifts':{'ann':{'sku':'a','count':1}}}", Cart.class);
        assertPasses("{'name':'a','colour':'red'}", Account.class);
        assertPasses("{'alias':'a'}", Account.class);
        assertPasses("{'@type':'card'}", Payment.class);
    }
}
