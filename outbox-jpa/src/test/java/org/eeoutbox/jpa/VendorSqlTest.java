package org.eeoutbox.jpa;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps SQL that Oracle or SQL Server would reject behind the dialects. Reads sources, since ArchUnit sees no strings. */
class VendorSqlTest {

    private static final Path ROOT = Path.of("src/main/java/org/eeoutbox/jpa");
    private static final List<String> DIALECTS =
            List.of("db", "dialect", "jdbc/Syntax.java", "schema/SchemaDialect.java");

    /** Comments and character literals are matched too, so that a quote in them starts no string. */
    private static final Pattern TOKEN =
            Pattern.compile("//[^\\n]*|/\\*.*?\\*/|'\\\\?.'|\"{3}.*?\"{3}|\"(?:[^\"\\\\]++|\\\\.)*+\"", Pattern.DOTALL);

    private static final Pattern VENDOR_SQL = Pattern.compile(String.join(
            "|",
            "\\b(LIMIT|OFFSET|FETCH FIRST|NULLS FIRST|NULLS LAST|LATERAL|ILIKE)\\b",
            "\\b(FOR UPDATE|FOR SHARE|SKIP LOCKED|NOWAIT)\\b|FORCE INDEX \\(",
            "\\b(RETURNING|ON CONFLICT|ON DUPLICATE|INSERT IGNORE|MERGE INTO)\\b",
            "\\b(TRUE|FALSE|INTERVAL|CURRENT_DATE)\\b",
            "\\b(\\w*LENGTH|SUBSTR\\w*|EXTRACT|CAST|NOW)\\(",
            "\\b(UPDATE|DELETE FROM) \\w+ (AS )?[a-z]\\w*\\b", // an alias for the changed table
            "\\b(WHERE|AND|OR|NOT) held\\b(?! = (?!true|false))", // a boolean column as a condition
            "^\"SELECT (\\d+|CURRENT_\\w+)\"$")); // no table

    @Test
    void vendorSqlIsInTheDialectsOnly() throws IOException {
        List<Path> shared;
        try (Stream<Path> files = Files.walk(ROOT)) {
            shared = files.filter(Files::isRegularFile)
                    .filter(file -> DIALECTS.stream().noneMatch(ROOT.relativize(file)::startsWith))
                    .toList();
        }
        List<String> found = new ArrayList<>();
        for (Path file : shared) {
            vendorSql(Files.readString(file)).forEach(text -> found.add(ROOT.relativize(file) + ": " + text));
        }

        assertThat(shared).contains(ROOT.resolve("store/state/Transitions.java"));
        assertThat(found).as("SQL that belongs into Syntax or a dialect").isEmpty();
    }

    @Test
    void findsVendorSqlInStringsButNotInComments() {
        List<String> strings = Stream.of(
                        " ORDER BY position LIMIT ?",
                        " FOR UPDATE SKIP LOCKED",
                        " AND held = TRUE",
                        " AND held = false",
                        " WHERE held",
                        "id, OCTET_LENGTH(payload)",
                        "UPDATE outbox_channel c SET ",
                        "SELECT 1")
                .map(sql -> '"' + sql + '"')
                .toList();
        String harmless = "/* \"LIMIT\" */ '\"' + Boolean.TRUE + \"UPDATE outbox_shard SET \\\"\" // \"LIMIT\"\n";

        assertThat(vendorSql(harmless + String.join(" + ", strings))).isEqualTo(strings);
    }

    private static List<String> vendorSql(String source) {
        return TOKEN.matcher(source)
                .results()
                .map(MatchResult::group)
                .filter(token ->
                        token.startsWith("\"") && VENDOR_SQL.matcher(token).find())
                .toList();
    }
}
