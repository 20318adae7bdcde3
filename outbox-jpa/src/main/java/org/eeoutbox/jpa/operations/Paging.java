package org.eeoutbox.jpa.operations;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.operations.Page;
import org.jspecify.annotations.NullMarked;

/** Keyset paging with a checked page size. */
@NullMarked
record Paging(int size, int maximum) {

    Paging {
        if (size < 1 || size > maximum) {
            throw new OutboxOperationException("The page size is " + size + "; it must be from 1 to " + maximum + ".");
        }
    }

    /** One row more than a page, which shows whether another page follows. */
    int rowsToRead() {
        return size + 1;
    }

    <R, T> Page<T> page(List<R> rows, Function<R, T> item, Function<R, String> cursor) {
        return new Page<>(
                rows.stream().limit(size).map(item).toList(),
                rows.size() > size ? Optional.of(cursor.apply(rows.get(size - 1))) : Optional.empty());
    }

    /** Parses a cursor whose parts are separated by slashes. */
    static <T> T parse(String cursor, Function<List<String>, T> parser) {
        try {
            return parser.apply(List.of(cursor.split("/", -1)));
        } catch (DateTimeException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new OutboxOperationException(
                    "'" + cursor + "' is not a cursor of this list. Use the previous page's 'next' value.", e);
        }
    }

    /** Parses a cursor's time. Only a four-digit year fits every database. */
    static Instant time(String text) {
        if (text.indexOf('-') != 4) {
            throw new DateTimeException("The year is out of range.");
        }
        return Instant.parse(text);
    }
}
