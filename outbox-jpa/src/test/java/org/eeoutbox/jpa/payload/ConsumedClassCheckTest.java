package org.eeoutbox.jpa.payload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.jpa.capture.JsonbPayloadSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the check's verdicts with what the libraries really read. The classes are compiled here, without {@code -parameters}. */
@Tag("smoke")
class ConsumedClassCheckTest {

    private static final String IMPORTS = """
            import com.fasterxml.jackson.annotation.*;
            import com.fasterxml.jackson.databind.*;
            import com.fasterxml.jackson.databind.annotation.*;
            import jakarta.json.bind.annotation.*;
            import java.time.*;
            import java.util.*;
            """;
    private static final String FINAL_FIELD = "private final long n; public long getN() { return n; } ";
    private static final String UNNAMED =
            "public static class E { " + FINAL_FIELD + "@JsonbCreator public E(long n) { this.n = n; } }";

    /** Each row has the reported annotation, a payload, and the class E. */
    private static final List<Row> MISREAD = rows("""
            @JsonProperty on n | {"a_b":7} | public record E(@JsonProperty("a_b") long n) {}
            @JsonProperty on n | {"a_b":7} | public static class E { long n; @JsonProperty("a_b") public void setN(long v) { n = v; } }
            @JsonProperty on n | {"n":7} | public static class E { public String id; @JsonProperty private long n; }
            @JsonProperty on n | {"n":7} | public static class E { @JsonProperty(access = JsonProperty.Access.READ_ONLY) public long n; }
            @JsonProperty on unpack | {"o":{"n":7}} | public static class E { public long n; @JsonProperty("o") void unpack(Map<String, Long> o) { n = o.get("n"); } }
            @JsonProperty on n | {"p":{"k":[{"a":7}]}} | public record E(Map<String, List<P>> p) {} public record P(@JsonProperty("a") long n) {}
            @JsonProperty on n | {"p":[{"a":7}]} | public static class B<T> { public T[] p; } public static class E extends B<P> {} public record P(@JsonProperty("a") long n) {}
            @JsonProperty on n | {"a":7} | @java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME) @JacksonAnnotationsInside @JsonProperty("a") @interface A {} public record E(@A long n) {}
            @JsonProperty on PAID | {"s":"paid"} | public record E(S s) {} public enum S { @JsonProperty("paid") PAID }
            @JsonProperty on PAID | {"n":"paid"} | public record E(S n) {} public enum S { @JsonProperty("paid") @JsonbProperty("paid") PAID }
            @JsonSetter | {"a":7} | public static class E { long n; @JsonSetter("a") public void setN(long v) { n = v; } }
            @JsonSetter | {"s":null} | public static class E { @JsonSetter(nulls = Nulls.SKIP) public String s = "x"; }
            @JsonGetter | {"a":7} | public static class E { long n; @JsonGetter("a") public long getN() { return n; } }
            @JsonAlias | {"a":7} | public record E(@JsonAlias("a") long n) {}
            @JsonNaming | {"in_cents":7} | @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class) public record E(long inCents) {}
            @JsonIgnore | {"n":7} | public static class E { @JsonIgnore public long n; }
            @JsonIgnoreProperties | {"n":7} | @JsonIgnoreProperties("n") public static class E { public long n; }
            @JsonIncludeProperties | {"n":7} | @JsonIncludeProperties("m") public static class E { public long n, m; }
            @JsonIgnoreType | {"p":{"n":7}} | public static class E { public P p; } @JsonIgnoreType public record P(long n) {}
            @JsonUnwrapped | {"n":7} | public static class E { @JsonUnwrapped public P p; } public static class P { public long n; }
            @JsonAnySetter | {"n":7} | public static class E { final Map<String, Long> m = new HashMap<>(); @JsonAnySetter void put(String k, long v) { m.put(k, v); } }
            @JsonAutoDetect | {"n":7} | @JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY) public static class E { public String id; long n; }
            @JsonCreator | {"a":7} | public static class E { public long n; public E() {} @JsonCreator E(@JsonProperty("a") long a) { n = a; } }
            @JsonValue | {"p":7} | public record E(P p) {} public record P(@JsonValue long n) {}
            @JsonValue | {"s":"p"} | public record E(S s) {} public enum S { PAID; @JsonValue String code() { return "p"; } }
            @JsonFormat | {"d":"07.01.2020"} | public record E(@JsonFormat(pattern = "dd.MM.yyyy") Date d) {}
            @JsonFormat | [7] | @JsonFormat(shape = JsonFormat.Shape.ARRAY) public record E(long n) {}
            @JsonFormat | {"N":7} | @JsonFormat(with = JsonFormat.Feature.ACCEPT_CASE_INSENSITIVE_PROPERTIES) public static class E { public long n; }
            @JsonMerge | {"l":[7]} | public static class E { @JsonMerge public List<Long> l = new ArrayList<>(List.of(1L)); }
            @JsonDeserialize | {"n":7} | public record E(@JsonDeserialize(converter = C.class) Long n) {} static class C extends com.fasterxml.jackson.databind.util.StdConverter<Long, Long> { public Long convert(Long n) { return n * 100; } }
            @JsonTypeInfo | {"e":{"n":7}} | @JsonTypeName("e") @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT) public record E(long n) {}
            @JsonSubTypes | {"@type":"s","n":7} | @JsonTypeInfo(use = JsonTypeInfo.Id.NAME) @JsonSubTypes(@JsonSubTypes.Type(value = S.class, name = "s")) public static class E {} public static class S extends E { public long n; }
            @JsonBackReference | {"p":{}} | public static class E { @JsonManagedReference public P p; } public static class P { @JsonBackReference public E e; }
            @JsonIdentityInfo | {"@id":1,"e":1} | @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class) public static class E { public E e; }
            @JsonbCreator | {"n":7} | public static class E { FINAL_FIELD @JsonCreator public E(@JsonProperty("n") long n) { this.n = n; } }
            [n] | {"n":7} | public static class E { @JsonProperty long n; }
            """);

    /** Each row has a part of the advice, a payload, and the class E. */
    private static final List<Row> UNREADABLE = rows("""
            -parameters | {"n":7} | public static class E { FINAL_FIELD public E(long n) { this.n = n; } }
            [n] are final | {"n":7} | public static class E { FINAL_FIELD protected E() { n = 0; } public E(long n) { this.n = n; } }
            $P: | {"p":[{"n":7}]} | public record E(List<P> p) {} public static class P { FINAL_FIELD public P(long n) { this.n = n; } }
            @JsonbTypeInfo | {"p":{"n":7}} | public record E(P p) {} public interface P {}
            $S: | {"p":{"@type":"s","n":7}} | public record E(P p) {} @JsonbTypeInfo(@JsonbSubtype(alias = "s", type = S.class)) public interface P {} public static class S implements P { FINAL_FIELD public S(long n) { this.n = n; } }
            Make the record public | {"n":7} | record E(long n) {}
            Make both public | {"n":7} | static class E { public long n; public E() {} }
            Make both public | {"n":7} | public static class E { public long n; private E() {} }
            Make both public | {"n":7} | public static class E { FINAL_FIELD @JsonbCreator E(@JsonbProperty("n") long n) { this.n = n; } }
            Make it static | {"n":7} | public class E { public long n; }
            """);

    /** JSON-B reads these correctly, but their annotations are not known to be harmless. */
    private static final List<Row> SUSPECT = rows("""
            7 | {"@type":"e","n":7} | @JsonTypeName("e") @JsonTypeInfo(use = JsonTypeInfo.Id.NAME) public record E(long n) {}
            7 | {"n":7} | @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class) public record E(long n) {}
            2020-01-07T01:00:00Z | {"n":"2020-01-07T02:00:00.000+01:00"} | public record E(@JsonFormat(pattern = "yyyy-MM-dd'T'HH:mm:ss.SSSXXX") Instant n) {}
            [7] | {"n":[7]} | public record E(@JsonDeserialize(as = LinkedHashSet.class) Set<Long> n) {}
            """);

    /** Each row has the value of the field n, a payload, and the class E. */
    private static final List<Row> READABLE = rows("""
            7 | {"n":7} | @JsonIgnoreProperties(ignoreUnknown = true) @JsonInclude(JsonInclude.Include.NON_NULL) @JsonPropertyOrder("n") public record E(@JsonProperty("n") @JsonView(E.class) long n) {}
            7 | {"a":7} | public record E(@JsonProperty("a") @JsonbProperty("a") long n) {}
            7 | {"n":7} | public static class E { public long n; @JsonIgnore @JsonbTransient public Runnable r; @JsonIgnore private int cache; }
            7 | {"n":7} | public record E(long n) { @JsonIgnore public boolean isBig() { return true; } @JsonProperty("x") public P getP() { return null; } } public interface P {}
            7 | {"n":"7"} | public record E(@JsonFormat(shape = JsonFormat.Shape.STRING) @JsonSerialize(using = com.fasterxml.jackson.databind.ser.std.ToStringSerializer.class) long n) {}
            2020-01-07 | {"n":"2020-01-07"} | public record E(@JsonFormat(pattern = "yyyy-MM-dd") LocalDate n) {}
            2020-01-07 | {"n":"07.01.2020"} | public static class E { @JsonFormat(pattern = "dd.MM.yyyy") @JsonbDateFormat("dd.MM.yyyy") public LocalDate n; }
            PAID | {"n":"PAID"} | public record E(S n) {} public enum S { PAID; @JsonValue String code() { return name(); } }
            PAID | {"n":"paid"} | public record E(S n) {} @JsonbTypeAdapter(A.class) public enum S { @JsonProperty("paid") PAID } public static class A implements jakarta.json.bind.adapter.JsonbAdapter<S, String> { public String adaptToJson(S s) { return "paid"; } public S adaptFromJson(String s) { return S.PAID; } }
            {k=7} | {"n":{"k":7}} | public record E(Map<String, Object> n, JsonNode tree) {}
            7 | {"n":7} | record E(long n) { E() { this(0); } }
            7 | {"n":7} | public static class E { private long n; private final String kind = "e"; protected E() {} public E(long n) { this.n = n; } public long getN() { return n; } public String getKind() { return kind; } }
            7 | {"a":7} | public static class E { private long n; public void setA(long a) { n = a; } }
            7 | {"n":7} | public static class E { FINAL_FIELD @JsonbCreator public E(@JsonbProperty("n") long n) { this.n = n; } }
            7 | {"a":7} | public static class E { @JsonProperty("a") FINAL_FIELD @JsonCreator @JsonbCreator public E(@JsonProperty("a") @JsonbProperty("a") long n) { this.n = n; } }
            7 | {"n":7} | public static class E { FINAL_FIELD private E(long n) { this.n = n; } @JsonbCreator public static E of(@JsonbProperty("n") long n) { return new E(n); } }
            7 | {"n":7} | public static class E { FINAL_FIELD @java.beans.ConstructorProperties("n") public E(long n) { this.n = n; } }
            7 | {"n":7} | public static class E { public long n; @JsonbCreator public E(long n) { this.n = n; } }
            7 | {"n":7,"id":{"v":1}} | public record E(long n, Id<P> id) {} public static class Id<T> { public long v; } public interface P {}
            S[v=7] | {"n":{"@type":"s","v":7}} | public record E(P n) {} @JsonTypeInfo(use = JsonTypeInfo.Id.NAME) @JsonbTypeInfo(@JsonbSubtype(alias = "s", type = S.class)) public interface P {} public record S(long v) implements P {}
            P[v=7] | {"n":7} | public static class E { @JsonbTypeAdapter(A.class) public P n; } record P(@JsonValue long v) {} ADAPTER
            P[v=7] | {"n":7} | public static class E { public P n; } @JsonbTypeAdapter(A.class) record P(@JsonValue long v) {} ADAPTER
            P[v=7] | {"n":7} | public static class E { public final P n; @JsonbCreator public E(@JsonbProperty("n") long n) { this.n = new P(n); } } record P(long v) {}
            7 | {"n":7} | @JsonbVisibility(V.class) public static class E { private long n; } public static class V implements jakarta.json.bind.config.PropertyVisibilityStrategy { public boolean isVisible(java.lang.reflect.Field f) { return true; } public boolean isVisible(java.lang.reflect.Method m) { return false; } }
            """);

    private static final List<String> SOURCES = Stream.concat(
                    Stream.of(UNNAMED),
                    Stream.of(MISREAD, UNREADABLE, SUSPECT, READABLE)
                            .flatMap(List::stream)
                            .map(Row::source))
            .toList();
    private static final JsonbPayloadReader READER = JsonbPayloadSerializer.reader();

    private static final Config CONFIG = new SmallRyeConfigBuilder().build();
    private static URLClassLoader classes;

    record Row(String expected, String json, String source) {}

    private static List<Row> rows(String table) {
        return table.replace("FINAL_FIELD", FINAL_FIELD)
                .replace("ADAPTER", """
                        public static class A implements jakarta.json.bind.adapter.JsonbAdapter<P, Long> { \
                        public Long adaptToJson(P p) { return p.v(); } public P adaptFromJson(Long v) { return new P(v); } }""")
                .lines()
                .map(line -> line.split(" \\| ", 3))
                .map(cells -> new Row(cells[0], cells[1], cells[2]))
                .toList();
    }

    @BeforeAll
    static void compileAll(@TempDir Path folder) throws IOException {
        classes = compile(folder, SOURCES);
    }

    @AfterAll
    static void close() throws IOException {
        classes.close();
    }

    private static URLClassLoader compile(Path folder, List<String> sources, String... options) throws IOException {
        String cases = sources.stream()
                .map(source -> "public static class Case" + sources.indexOf(source) + " { " + source + " }\n")
                .collect(Collectors.joining());
        Path file = Files.writeString(
                folder.resolve("Cases.java"), "package shop;" + IMPORTS + "public class Cases {" + cases + "}");
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.addAll(List.of("-proc:none", "-d", folder.toString(), file.toString()));
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
        return new URLClassLoader(new URL[] {folder.toUri().toURL()}, ConsumedClassCheckTest.class.getClassLoader());
    }

    private static Class<?> load(String source) throws ClassNotFoundException {
        return classes.loadClass("shop.Cases$Case" + SOURCES.indexOf(source) + "$E");
    }

    static List<Row> misread() {
        return MISREAD;
    }

    static List<Row> unreadable() {
        return UNREADABLE;
    }

    static List<Row> readable() {
        return READABLE;
    }

    @ParameterizedTest
    @MethodSource("misread")
    void reportsWhatJacksonReadsDifferently(Row row) throws Exception {
        Class<?> type = load(row.source());
        Object intended = new ObjectMapper().readValue(row.json(), type);

        assertThatThrownBy(() -> assertThat(intended)
                        .usingRecursiveComparison()
                        .withStrictTypeChecking()
                        .isEqualTo(READER.read(row.json(), type)))
                .isNotNull();
        assertThat(READER.readProblems(type, false, CONFIG))
                .singleElement()
                .asString()
                .contains(row.expected(), "org.eeoutbox:outbox-jackson");
    }

    @ParameterizedTest
    @MethodSource("unreadable")
    void reportsWhatJsonbCannotRead(Row row) throws Exception {
        Class<?> type = load(row.source());

        assertThatThrownBy(() -> READER.read(row.json(), type)).isInstanceOf(RuntimeException.class);
        assertThat(READER.readProblems(type, true, CONFIG))
                .singleElement()
                .asString()
                .contains(row.expected())
                .doesNotContain("outbox-jackson");
    }

    @ParameterizedTest
    @MethodSource("readable")
    void acceptsWhatJsonbReads(Row row) throws Exception {
        Class<?> type = load(row.source());

        assertThat(READER.read(row.json(), type)).extracting("n").hasToString(row.expected());
        assertThat(READER.readProblems(type, false, CONFIG)).isEmpty();
    }

    static List<Row> suspect() {
        return SUSPECT;
    }

    @ParameterizedTest
    @MethodSource("suspect")
    void refusesAnUnknownAnnotationUntilItsClassIsAccepted(Row row) throws Exception {
        Class<?> type = load(row.source());
        Config accepting = new SmallRyeConfigBuilder()
                .withDefaultValue("outbox.payload.accepted-classes", type.getName())
                .build();

        assertThat(READER.readProblems(type, false, CONFIG))
                .singleElement()
                .asString()
                .contains("outbox.payload.accepted-classes");
        assertThat(READER.readProblems(type, false, accepting)).isEmpty();
        assertThat(READER.read(row.json(), type)).extracting("n").hasToString(row.expected());
    }

    @Test
    void aCreatorWithoutNamesGetsAdviceThatWorks(@TempDir Path folder) throws Exception {
        Class<?> unnamed = load(UNNAMED);
        assertThatThrownBy(() -> READER.read("{\"n\":7}", unnamed)).hasMessageContaining("-parameters");
        assertThat(List.of(
                        ReadProblems.of(unnamed, unnamed.getName()).orElseThrow(),
                        READER.readProblems(unnamed, true, CONFIG).get(0)))
                .allSatisfy(advice -> assertThat(advice)
                        .contains("-parameters", "@JsonbProperty")
                        .doesNotContain("@JsonbCreator"));

        try (URLClassLoader recompiled = compile(folder, List.of(UNNAMED), "-parameters")) {
            Class<?> named = recompiled.loadClass(unnamed.getName());
            assertThat(READER.readProblems(named, true, CONFIG)).isEmpty();
            assertThat(READER.read("{\"n\":7}", named)).extracting("n").isEqualTo(7L);
        }
    }
}
