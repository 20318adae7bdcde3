package org.eeoutbox.jpa.payload;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbSubtype;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import java.util.List;
import java.util.Map;
import org.eeoutbox.internal.payload.UnmatchedProperties;
import org.junit.jupiter.api.Test;

class RenameSearchTest {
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

    private static List<UnmatchedProperties> search(String json, Class<?> type) {
        return RenameSearch.run(json.replace('\'', '"'), type).stream()
                .filter(object ->
                        !object.missing().isEmpty() && !object.unknown().isEmpty())
                .toList();
    }

    @Test
    void findsARenameAtAnyDepth() {
        var renamed = new UnmatchedProperties(Line.class, List.of("count"), List.of("quantity"));

        assertThat(search("{'sku':'a','quantity':1}", Line.class)).contains(renamed);
        assertThat(search("{'lines':[{'sku':'a','count':1},{'sku':'a','quantity':1}]}", Cart.class))
                .contains(renamed);
        assertThat(search("{'gifts':{'ann':{'sku':'a','quantity':1}}}", Cart.class))
                .contains(renamed);
        assertThat(search("{'@type':'card','pan':'1'}", Payment.class))
                .contains(new UnmatchedProperties(Card.class, List.of("number"), List.of("pan")));
    }

    @Test
    void extraOrMissingPropertiesAloneAreOrdinary() {
        assertThat(search("{'sku':'a','count':1,'colour':'red'}", Line.class)).isEmpty();
        assertThat(search("{'sku':null,'count':1,'colour':'red'}", Line.class)).isEmpty();
        assertThat(search("{'count':1,'twice':2}", Line.class)).isEmpty();
        assertThat(search("{'gifts':{'ann':{'sku':'a','count':1}}}", Cart.class))
                .isEmpty();
        assertThat(search("{'name':'a','colour':'red'}", Account.class)).isEmpty();
        assertThat(search("{'alias':'a'}", Account.class)).isEmpty();
        assertThat(search("{'@type':'card'}", Payment.class)).isEmpty();
    }
}
