package org.eeoutbox.jpa.jdbc;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Splits values among several statements or transactions, since databases limit the size of both. */
public final class Chunks {

    private Chunks() {}

    /** Consecutive lists of at most {@code size} values; no list if there are no values. */
    public static <T> List<List<T>> of(Collection<T> values, int size) {
        List<T> all = List.copyOf(values);
        List<List<T>> chunks = new ArrayList<>();
        for (int from = 0; from < all.size(); from += size) {
            chunks.add(all.subList(from, Math.min(all.size(), from + size)));
        }
        return chunks;
    }
}
