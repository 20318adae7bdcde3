package org.eeoutbox.jpa.jdbc;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * A piece of SQL with the values of its placeholders: a condition, a clause or a whole statement. Immutable.
 *
 * <p>No method adds parentheses, so a condition that contains OR must be {@link #parenthesized} before {@link #and}.
 */
public record Fragment(String text, List<@Nullable Object> values) {

    /** No text. Joining skips it, so it is the start of a condition whose parts are all optional. */
    public static final Fragment EMPTY = of("");

    public static Fragment of(String text, @Nullable Object... values) {
        return new Fragment(text, Collections.unmodifiableList(Arrays.asList(values.clone())));
    }

    /** The condition that a column has one of the values. Without values, it matches no row. */
    public static Fragment in(String column, Collection<?> values) {
        String placeholders = values.isEmpty() ? "NULL" : Sql.repeat("?", values.size());
        return of(column + " IN (" + placeholders + ")", values.toArray());
    }

    /** Joins the parts that are not empty. */
    public static Fragment join(String separator, List<Fragment> parts) {
        StringJoiner text = new StringJoiner(separator);
        List<@Nullable Object> values = new ArrayList<>();
        for (Fragment part : parts) {
            if (!part.isEmpty()) {
                text.add(part.text);
                values.addAll(part.values);
            }
        }
        return new Fragment(text.toString(), Collections.unmodifiableList(values));
    }

    public static Fragment unionAll(List<Fragment> queries) {
        return join(" UNION ALL ", queries);
    }

    public boolean isEmpty() {
        return text.isEmpty();
    }

    public Fragment append(Fragment next) {
        return join("", List.of(this, next));
    }

    public Fragment append(String next, @Nullable Object... nextValues) {
        return append(of(next, nextValues));
    }

    /** Appends a WHERE clause, unless the condition is empty. */
    public Fragment where(Fragment condition) {
        return condition.isEmpty() ? this : append(" WHERE ").append(condition);
    }

    public Fragment and(Fragment condition) {
        return join(" AND ", List.of(this, condition));
    }

    public Fragment and(String condition, @Nullable Object... conditionValues) {
        return and(of(condition, conditionValues));
    }

    /** Adds a condition with one placeholder, if there is a value for it. */
    public Fragment andIfPresent(String condition, Optional<?> value) {
        return value.isPresent() ? and(condition, value.get()) : this;
    }

    public Fragment parenthesized() {
        return new Fragment("(" + text + ")", values);
    }

    /** The values, for a method that takes text and parameters separately. */
    public Object[] parameters() {
        return values.toArray();
    }
}
