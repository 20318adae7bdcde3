package org.eeoutbox.jpa.db.postgresql;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eeoutbox.jpa.jdbc.Names;
import org.eeoutbox.jpa.jdbc.Sql;
import org.jspecify.annotations.NullMarked;

/**
 * The times that the history's partitions cover, by the catalog, and the partitions that would fill the gaps.
 *
 * <p>A partition of ours is named after the UTC day or hour that contains its range. Every release drops it when that period has
 * expired.
 *
 * @param now by the database's clock
 */
@NullMarked
record PartitionRanges(Instant now, List<Range> all) {

    private static final String STEM = "outbox_published_p";
    private static final DateTimeFormatter HOUR = DateTimeFormatter.ofPattern("uuuuMMddHH", Locale.ROOT);

    /** The name is as in the scripts, and empty for a partition that is not ours. The end is exclusive. */
    record Range(String name, Instant from, Instant to) {
        boolean contains(Instant time) {
            return !from.isAfter(time) && to.isAfter(time);
        }
    }

    static PartitionRanges read(Sql sql, Names names) throws SQLException {
        String stem = names.value(STEM);
        Pattern ours = Pattern.compile(Pattern.quote(stem) + "(\\d{8}|\\d{10})");
        // The outer join gives the time a row if there is no partition.
        String query = "SELECT CURRENT_TIMESTAMP AS read_at, relname, " + bound("FROM") + " AS starts_at, "
                + bound("TO") + " AS ends_at"
                + " FROM (SELECT 1) one LEFT JOIN (SELECT relname, pg_get_expr(relpartbound, 0) AS bound"
                + " FROM pg_inherits JOIN pg_class c ON c.oid = inhrelid WHERE inhparent = to_regclass('outbox_published')) p"
                + " ON bound <> 'DEFAULT' ORDER BY relname";
        List<Range> all = new ArrayList<>();
        Sql.Mapper<Instant> collect = row -> {
            String name = row.getString("relname");
            if (name != null) {
                all.add(new Range(
                        ours.matcher(name).matches() ? STEM + name.substring(stem.length()) : "",
                        Objects.requireNonNullElse(sql.instant(row, "starts_at"), Instant.MIN),
                        Objects.requireNonNullElse(sql.instant(row, "ends_at"), Instant.MAX)));
            }
            return Objects.requireNonNull(sql.instant(row, "read_at"));
        };
        return new PartitionRanges(sql.list(collect, query).get(0), all);
    }

    /** NULL for MINVALUE and MAXVALUE. */
    private static String bound(String keyword) {
        return "CAST(substring(bound FROM '" + keyword + " [(]''([^'']*)') AS timestamp with time zone)";
    }

    /** The names of our partitions. */
    List<String> ours() {
        return all.stream().map(Range::name).filter(name -> !name.isEmpty()).toList();
    }

    /** The end of the period that one of our partitions is named after. */
    static Instant end(String name) {
        String digits = name.substring(STEM.length());
        boolean hourly = digits.length() == 10;
        return LocalDateTime.parse(hourly ? digits : digits + "00", HOUR)
                .toInstant(ZoneOffset.UTC)
                .plus(Duration.ofHours(hourly ? 1 : 24));
    }

    Optional<Range> containing(Instant time) {
        return all.stream().filter(range -> range.contains(time)).findAny();
    }

    /** When the next partition after a time begins. */
    Instant nextStart(Instant time) {
        return all.stream()
                .map(Range::from)
                .filter(time::isBefore)
                .min(Instant::compareTo)
                .orElse(Instant.MAX);
    }

    /** The partitions that are missing between two times, in order. A gap that no day's name fits is filled by hours. */
    List<Range> missing(Instant from, Instant until, ChronoUnit width) {
        List<Range> missing = new ArrayList<>();
        Instant time = from;
        while (time.isBefore(until)) {
            Optional<Range> existing = containing(time);
            Range range = existing.isPresent() ? existing.get() : beginningAt(time, width);
            if (existing.isEmpty() && !ours().contains(range.name())) {
                missing.add(range);
            }
            time = range.to();
        }
        return missing;
    }

    private Range beginningAt(Instant time, ChronoUnit width) {
        String hour = STEM + HOUR.format(time.atOffset(ZoneOffset.UTC));
        String day = hour.substring(0, hour.length() - 2);
        Instant next = nextStart(time);
        if (width == ChronoUnit.DAYS && !next.isBefore(end(day)) && !ours().contains(day)) {
            return new Range(day, time, end(day));
        }
        return new Range(hour, time, next.isBefore(end(hour)) ? next : end(hour));
    }
}
