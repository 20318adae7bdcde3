package org.eeoutbox.jpa.operations.tables;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.operations.Page;

/** Keyset paging with a checked page size. */
public record Paging(int size, int maximum) {

    public Paging {
        if (size < 1 || size > maximum) {
            throw new OutboxOperationException("The page size is " + size + "; it must be from 1 to " + maximum + ".");
        }
    }

    /** One row more than a page, which shows whether another page follows. */
    public int rowsToRead() {
        return size + 1;
    }

    public <R, T> Page<T> page(List<R> rows, Function<R, T> item, Function<R, Cursor> cursor) {
        return new Page<>(
                rows.stream().limit(size).map(item).toList(),
                rows.size() > size
                        ? Optional.of(cursor.apply(rows.get(size - 1)).text())
                        : Optional.empty());
    }
}
