package org.eeoutbox.jackson;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import org.eeoutbox.internal.payload.UnmatchedProperties;
import org.junit.jupiter.api.Test;

class JacksonRenameSearchTest {
    public record Line(
            @JsonProperty("sku") String item,
            @JsonAlias("pieces") int count) {}

    public record Cart(List<Line> lines, Map<String, Line> gifts) {}

    private static List<UnmatchedProperties> search(String json, Class<?> type) {
        return new JacksonPayloads()
                .compare(json.replace('\'', '"').getBytes(UTF_8), type).stream()
                        .filter(object ->
                                !object.missing().isEmpty() && !object.unknown().isEmpty())
                        .toList();
    }

    @Test
    void findsARenameAtAnyDepth() {
        var renamed = new UnmatchedProperties(Line.class, List.of("count"), List.of("quantity"));

        assertThat(search("{'sku':'a','quantity':1}", Line.class)).contains(renamed);
        assertThat(search("{'lines':[{'sku':'a','quantity':1}]}", Cart.class)).contains(renamed);
        assertThat(search("{'gifts':{'ann':{'sku':'a','quantity':1}}}", Cart.class))
                .contains(renamed);
    }

    @Test
    void extraOrMissingPropertiesAloneAreOrdinary() {
        assertThat(search("{'sku':'a','count':1,'colour':'red'}", Line.class)).isEmpty();
        assertThat(search("{'sku':'a','pieces':1}", Line.class)).isEmpty();
        assertThat(search("{'gifts':{'ann':{'count':1}}}", Cart.class)).isEmpty();
    }
}
