package org.eeoutbox.jpa.dialect.innodb;

import static java.util.stream.Collectors.toSet;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.jdbc.Sql;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The character sets that a text passes between the driver and the tables, which are utf8mb4. A narrower one comes from the
 * driver's URL, or from a {@code SET NAMES} of the pool or the server, and turns the characters that it lacks into question marks.
 */
@NullMarked
final class ConnectionCharsets {

    /** The set for results is null if the server does not convert them. */
    private static final String QUERY =
            "SELECT CONCAT_WS(' ', @@character_set_client, @@character_set_connection, @@character_set_results)";

    private static final String ECHO = "SELECT CONVERT(? USING utf8mb4)";

    private static final Set<String> LOSSLESS = Set.of("utf8mb4", "utf16", "utf16le", "utf32", "gb18030", "binary");

    private final List<String> narrow;

    private ConnectionCharsets(String names) {
        narrow = Stream.of(names.split(" "))
                .filter(name -> !LOSSLESS.contains(name))
                .distinct()
                .toList();
    }

    static ConnectionCharsets of(Sql sql) throws SQLException {
        return new ConnectionCharsets(sql.strings(QUERY).get(0));
    }

    static ConnectionCharsets of(CallerSql sql) {
        return new ConnectionCharsets(String.valueOf(sql.query(QUERY).get(0)[0]));
    }

    /** Names the narrow character sets and the fix, in words that continue "The connections". Empty if there are none. */
    Optional<String> problem() {
        if (narrow.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "use the character set " + String.join(" and ", narrow) + ", but the outbox's tables use"
                        + " utf8mb4. A character that the connection lacks would become '?', which can merge"
                        + " aggregates. Remove characterEncoding, characterSetResults and"
                        + " connectionCollation from the JDBC URL, and any SET NAMES from the pool or the server's init_connect.");
    }

    /** Returns those of the code points that do not survive the way to the server and back. */
    Set<Integer> lacking(Sql sql, Set<Integer> characters) throws SQLException {
        if (narrow.isEmpty()) {
            return Set.of();
        }
        return missingIn(sql.strings(ECHO, probe(characters)).get(0), characters);
    }

    /** No narrow set has the supplementary characters, and with utf8mb3 the server would reject them. */
    private static String probe(Set<Integer> characters) {
        StringBuilder probe = new StringBuilder();
        characters.stream().filter(Character::isBmpCodePoint).forEach(probe::appendCodePoint);
        return probe.toString();
    }

    private static Set<Integer> missingIn(String returned, Set<Integer> characters) {
        Set<Integer> lacking = new HashSet<>(characters);
        lacking.removeAll(returned.codePoints().boxed().collect(toSet()));
        return lacking;
    }

    /** Like {@link #lacking}, within the application's transaction. It asks for the character sets once. */
    static final class OfTransaction implements UnaryOperator<Set<Integer>> {
        private final Supplier<? extends CallerSql> sql;
        private @Nullable ConnectionCharsets charsets;

        OfTransaction(Supplier<? extends CallerSql> sql) {
            this.sql = sql;
        }

        @Override
        public Set<Integer> apply(Set<Integer> characters) {
            if (charsets == null) {
                charsets = of(sql.get());
            }
            return charsets.narrow.isEmpty()
                    ? Set.of()
                    : missingIn(
                            String.valueOf(
                                    sql.get().query(ECHO, probe(characters)).get(0)[0]),
                            characters);
        }
    }
}
