package org.eeoutbox.jpa.operations.tables;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.OutboxOperationException;

/** The sort key of a page's last row, with slashes between its parts. Reading a part that does not fit rejects the cursor. */
public record Cursor(String text) {

    public static Cursor of(Object... parts) {
        return new Cursor(Stream.of(parts).map(Object::toString).collect(Collectors.joining("/")));
    }

    public UUID uuid(int index) {
        return part(index, UUID::fromString);
    }

    public long number(int index) {
        return part(index, Long::valueOf);
    }

    /** Only a year of four digits fits every database. */
    public Instant time(int index) {
        return part(index, time -> {
            if (time.indexOf('-') != 4) {
                throw new DateTimeException("The year is out of range.");
            }
            return Instant.parse(time);
        });
    }

    public <T> T part(int index, Function<String, T> parser) {
        try {
            return parser.apply(text.split("/", -1)[index]);
        } catch (DateTimeException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new OutboxOperationException(
                    "'" + text + "' is not a cursor of this list. Use the previous page's 'next' value.", e);
        }
    }
}
