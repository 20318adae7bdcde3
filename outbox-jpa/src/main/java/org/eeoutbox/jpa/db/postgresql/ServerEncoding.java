package org.eeoutbox.jpa.db.postgresql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.internal.reflect.Reflection;
import org.eeoutbox.jpa.jdbc.Sql;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the characters that a database's encoding lacks. Sending one would abort the transaction, and Java's charsets do not agree with
 * the server on every encoding. So the server converts each from its bytes, in a block that catches the error.
 */
@NullMarked
final class ServerEncoding {

    /** SQL_ASCII stores the bytes that it gets. */
    private static final Set<String> COMPLETE = Set.of("UTF8", "SQL_ASCII");

    private static final String CONVERT = """
            DO $$DECLARE c text; lacking text := ''; BEGIN
              FOREACH c IN ARRAY string_to_array('%s', ',') LOOP
                BEGIN PERFORM convert_from(decode(c, 'hex'), 'UTF8');
                EXCEPTION WHEN untranslatable_character THEN lacking := lacking || c || ','; END;
              END LOOP;
              PERFORM set_config('eeoutbox.lacking', lacking, true);
            END$$""";

    private ServerEncoding() {}

    static Set<Integer> lacking(Sql sql, Set<Integer> characters) throws SQLException {
        if (COMPLETE.contains(name(sql))) {
            return Set.of();
        }
        Map<String, Integer> byBytes = new HashMap<>();
        for (int each : characters) {
            byBytes.put(HexFormat.of().formatHex(Character.toString(each).getBytes(UTF_8)), each);
        }
        sql.execute(CONVERT.replace("%s", String.join(",", byBytes.keySet())));
        String lacking =
                sql.strings("SELECT current_setting('eeoutbox.lacking')").get(0);
        return Stream.of(lacking.split(","))
                .flatMap(bytes -> Stream.ofNullable(byBytes.get(bytes)))
                .collect(toSet());
    }

    /** The server reports it at the login, so a statement is needed only if pgjdbc is hidden. */
    private static String name(Sql sql) throws SQLException {
        try {
            Connection driver = sql.connection().unwrap(Connection.class);
            if (driver.getClass().getName().startsWith("org.postgresql.")
                    && Reflection.tryCall(driver, "getParameterStatuses") instanceof Map<?, ?> reported
                    && reported.get("server_encoding") instanceof String name) {
                return name;
            }
        } catch (SQLException hidden) {
            // The statement decides.
        }
        return sql.strings("SELECT current_setting('server_encoding')").get(0);
    }
}
