package org.eeoutbox.jpa.capture;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The events of one transaction, in the order in which they are written. Neither adding nor cancelling scans them. Not thread-safe. */
@NullMarked
final class FiredEvents {

    /** Of two events with the same place, the later one comes first: the other was fired while it was being prepared. */
    private record Position(int place, int number) {
        static final Comparator<Position> ORDER =
                Comparator.comparingInt(Position::place).thenComparingInt(each -> -each.number());
    }

    private record Schedule(Aggregate aggregate, String type) {}

    private final List<PendingEvent> written = new ArrayList<>();
    private final NavigableMap<Position, PendingEvent> unwritten = new TreeMap<>(Position.ORDER);

    /** May also have the positions of events that have been written since. */
    private final Map<Schedule, List<Position>> cancellable = new HashMap<>();

    private int nextPlace;

    /** The place after all events so far, and before all later ones. */
    int nextPlace() {
        return nextPlace;
    }

    /** Adds an event before the unwritten ones that were added since {@link #nextPlace} returned its place. */
    void add(PendingEvent event, int place) {
        Position position = new Position(place, nextPlace++);
        unwritten.put(position, event);
        if (event.message().cancellable()) {
            cancellable
                    .computeIfAbsent(
                            new Schedule(event.aggregate(), event.message().type()), any -> new ArrayList<>())
                    .add(position);
        }
    }

    /** Drops an aggregate's scheduled events of a type that are not written yet, and returns their number. */
    int cancel(Aggregate aggregate, String type) {
        int before = unwritten.size();
        List<Position> positions = cancellable.remove(new Schedule(aggregate, type));
        if (positions != null) {
            positions.forEach(unwritten::remove);
        }
        return before - unwritten.size();
    }

    boolean hasUnwritten() {
        return !unwritten.isEmpty();
    }

    /** Writes the unwritten events. They stay unwritten if that throws, and so do those that it fires. */
    void write(Consumer<List<PendingEvent>> writer) {
        List<Position> positions = List.copyOf(unwritten.keySet());
        List<PendingEvent> events = List.copyOf(unwritten.values());
        writer.accept(events);
        positions.forEach(unwritten::remove);
        written.addAll(events);
    }

    int size() {
        return written.size() + unwritten.size();
    }

    Stream<PendingEvent> stream() {
        return Stream.concat(written.stream(), unwritten.values().stream());
    }
}
