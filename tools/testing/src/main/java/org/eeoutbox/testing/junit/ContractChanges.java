package org.eeoutbox.testing.junit;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eeoutbox.internal.payload.BeanShape;
import org.eeoutbox.testing.junit.ApplicationContract.Reader;
import org.eeoutbox.testing.junit.ApplicationContract.Reading;
import org.eeoutbox.testing.junit.Contract.Consumer;
import org.eeoutbox.testing.junit.Contract.Event;
import org.eeoutbox.testing.junit.Contract.Published;

/**
 * Finds the changes since a recorded contract that would lose, misread or repeat events.
 *
 * <p>All constants of an enum are covered if a sample has the enum as a string or a map's key. With ordinals or a
 * field's own adapter, only the samples' values are.
 *
 * <p>The order of elements is not compared, so a {@code Set} of a class without {@code equals} passes in place of a
 * {@code List}.
 *
 * <p>That an upcaster sets the new fields is checked only until the file records the new version, and not when a class
 * gets its first version.
 */
final class ContractChanges {

    private final Contract recorded;
    private final ApplicationContract application;
    private final Contract current;
    private final Set<String> problems = new LinkedHashSet<>();

    /** Its own consumers would only repeat what is wrong with a published event. */
    private final Set<Event> reported = new HashSet<>();

    ContractChanges(Contract recorded, ApplicationContract application) {
        this.recorded = recorded;
        this.application = application;
        this.current = application.contract();
        recorded.published()
                .forEach(each -> published(each).ifPresent(problem -> {
                    problems.add(problem);
                    reported.add(each.event());
                }));
        recorded.published().forEach(this::aggregate);
        problems.addAll(encryptionLosses());
        problems.addAll(ContractDestinations.problems(recorded.destinations(), current.destinations()));
        recorded.consumers().forEach(this::consumer);
        problems.addAll(ParkingChannels.problems(recorded.parking(), current));
        recorded.groups().forEach(this::group);
        current.published().forEach(this::newVersion);
    }

    /** Each with its effect and what to do. */
    List<String> problems() {
        return List.copyOf(problems);
    }

    /** The problems that expose new events, however few are stored. */
    List<String> encryptionLosses() {
        return ContractEncryption.problems(recorded.published(), current.published());
    }

    /** The current contract, and the earlier versions that its consumers can still read, which keep their upcasters tested. */
    Contract updated() {
        List<Consumer> consumers = current.consumers().stream()
                .map(now -> new Consumer(
                        now.name(),
                        now.channel(),
                        Stream.concat(now.reads().stream(), olderVersions(now)).toList()))
                .toList();
        return new Contract(
                current.revision(),
                current.published(),
                consumers,
                current.parking(),
                current.groups(),
                current.destinations());
    }

    private Stream<Event> olderVersions(Consumer now) {
        return recorded.consumers().stream()
                .filter(now::isSame)
                .flatMap(before -> before.reads().stream())
                .flatMap(event -> now.reads().stream()
                        .filter(event::isSameType)
                        .flatMap(read -> versions(event, read).filter(each -> each.version() < read.version()))
                        .filter(each -> read(now, each).isEmpty())
                        .limit(1));
    }

    /** A class without a version has read all as they were, so its samples may be of any. */
    private static Stream<Event> versions(Event recorded, Event now) {
        return recorded.version() == 0 && now.version() != 0
                ? IntStream.rangeClosed(1, now.version()).mapToObj(recorded::as)
                : Stream.of(recorded);
    }

    /** Whether the application has something that the file lacks, and so does not protect. */
    boolean hasAdditions() {
        return recorded.revision() < current.revision()
                || !recorded.parking().equals(current.parking())
                || !recorded.groups().keySet().containsAll(current.groups().keySet())
                || !recorded.destinations().equals(current.destinations())
                || current.published().stream()
                        .anyMatch(now ->
                                isNew(now.event(), recorded.published().stream().map(Published::event)))
                || !current.published().stream().allMatch(now -> ContractEncryption.isIn(recorded.published(), now))
                || current.consumers().stream().anyMatch(this::hasAdditions);
    }

    private boolean hasAdditions(Consumer now) {
        return recorded.consumers().stream()
                .filter(now::isSame)
                .allMatch(before -> now.reads().stream().anyMatch(event -> isNew(event, before.reads().stream())));
    }

    private static boolean isNew(Event now, Stream<Event> recorded) {
        return recorded.noneMatch(before -> before.isSameType(now)
                && before.version() == now.version()
                && now.values().keySet().stream()
                        .allMatch(path -> before.values(path).containsAll(now.values(path)))
                && new JsonFields(now.samples())
                        .notIn(new JsonFields(before.samples()))
                        .isEmpty());
    }

    private Optional<String> published(Published before) {
        Event event = before.event();
        List<Published> sameType = current.published().stream()
                .filter(each -> each.event().isSameType(event))
                .toList();
        if (sameType.isEmpty()) {
            return Optional.of("The event type " + event.name() + " is no longer published. Stored events keep that"
                    + " name, and consumers select by it. Restore "
                    + (event.subtype().isEmpty() ? "the type" : "the type and the subclass's name")
                    + ", or keep a consumer for it until no such event is left.");
        }
        List<Event> sameChannel = sameType.stream()
                .filter(each -> each.channel().equals(before.channel()))
                .map(Published::event)
                .toList();
        if (sameChannel.isEmpty()) {
            return Optional.of("The event type " + event.name() + " has moved from the channel '" + before.channel()
                    + "' to '" + sameType.get(0).channel() + "'. Stored events stay on the old one, and new ones can"
                    + " overtake them. Restore the channel, or keep the old one in 'outbox.channels', with its"
                    + " connector or consumers, until it is drained.");
        }
        List<Event> sameVersion = sameChannel.stream()
                .filter(each -> each.version() == event.version())
                .toList();
        if (!sameVersion.isEmpty()) {
            return unlessOneFits(sameVersion.stream().map(now -> payload(event, now)));
        }
        return sameChannel.stream().anyMatch(each -> each.version() > event.version())
                ? Optional.empty()
                : Optional.of("The version of " + event.name() + " has gone back from " + event.version() + " to "
                        + sameChannel.get(0).version() + ", so stored events are too new to be read. Restore it.");
    }

    /** No version or upcaster helps here, since an event's aggregate is stored beside its payload. */
    private void aggregate(Published before) {
        List<Published> sameType = current.published().stream()
                .filter(each -> each.event().isSameType(before.event()))
                .toList();
        if (!sameType.isEmpty()) {
            unlessOneFits(sameType.stream().map(now -> aggregate(before, now)))
                    .ifPresent(
                            change -> problems.add(change + ". Order is kept by aggregate and id, so new events could"
                                    + " overtake stored ones, also in another partition. Restore it, or let all events of this"
                                    + " type be processed before you deploy the change."));
        }
    }

    private static Optional<String> aggregate(Published before, Published now) {
        String name = before.event().name();
        if (!before.aggregate().equals(now.aggregate())) {
            return Optional.of("The aggregate of " + name + " was '" + before.aggregate() + "' and is now '"
                    + now.aggregate() + "'");
        }
        // Files of release 14 and earlier have the name of the Java member, and later ones that in the payload.
        return before.aggregateId().equals(now.aggregateId())
                        || before.aggregateId().equals(now.idMember())
                        || isIdRenamed(before, now)
                ? Optional.empty()
                : Optional.of("The aggregate id of " + name + " has moved from '" + before.aggregateId() + "' to '"
                        + now.aggregateId() + "'");
    }

    /** A new field has taken the place of the old one, and has its value in the samples. */
    private static boolean isIdRenamed(Published before, Published now) {
        List<JsonValue> ids = member(before.event(), before.aggregateId());
        if (ids.isEmpty()) {
            // The file has a Java name, such as copyId for copy_id.
            return BeanShape.spelling(before.aggregateId()).equals(BeanShape.spelling(now.aggregateId()));
        }
        return member(now.event(), before.aggregateId()).isEmpty()
                && member(before.event(), now.aggregateId()).isEmpty()
                && member(now.event(), now.aggregateId()).stream().anyMatch(ids::contains);
    }

    private static List<JsonValue> member(Event event, String name) {
        return event.samples().stream()
                .flatMap(sample -> Stream.ofNullable(sample instanceof JsonObject object ? object.get(name) : null))
                .toList();
    }

    private static Optional<String> payload(Event before, Event now) {
        if (!before.format().equals(now.format())) {
            return Optional.of(changedFormat(before, now));
        }
        JsonFields old = new JsonFields(before.samples());
        JsonFields fields = new JsonFields(now.samples());
        List<String> changes = new ArrayList<>(old.retypedIn(fields));
        if (changes.isEmpty() && !old.notIn(fields).isEmpty()) {
            List<String> added = fields.replacedIn(old);
            changes.add(quoted(old.notIn(fields))
                    + (added.isEmpty()
                            ? " is gone, or null in the sample"
                            : " is gone and " + quoted(added) + " is new"));
        }
        for (String path : now.values().keySet()) {
            List<JsonValue> constants = ValueProbe.constants(now, path);
            ValueProbe.constants(before, path).stream()
                    .filter(each -> !constants.isEmpty() && !constants.contains(each))
                    .forEach(each -> changes.add("the constant " + each + " of '" + path + "' is gone"));
        }
        return changes.isEmpty()
                ? Optional.empty()
                : Optional.of("In " + versionOf(before) + ", " + String.join(", and ", changes)
                        + ". A consumer would stall on events, or misread them if it cannot detect the change. "
                        + raiseVersion(before));
    }

    private void consumer(Consumer before) {
        if (current.consumers().stream().noneMatch(before::isSame)) {
            List<String> added = current.consumers().stream()
                    .filter(now -> now.channel().equals(before.channel())
                            && recorded.consumers().stream().noneMatch(now::isSame))
                    .map(Consumer::name)
                    .toList();
            problems.add("The " + before.description() + " is gone"
                    + (added.isEmpty() ? "" : ", and " + quoted(added) + " is new")
                    + ". Its parked events would never be retried, and under another name the inbox would process"
                    + " redelivered events again. Keep the name, which is the value of @Idempotent or else the class's"
                    + " simple name. To remove the consumer, let its events drain first.");
            return;
        }
        before.reads().stream()
                .filter(event -> !reported.contains(event))
                .forEach(event -> read(before, event).ifPresentOrElse(problems::add, () -> newest(before, event)));
    }

    /** Older versions are left out: fields may have been added since, and a rewrite has accepted what this finds. */
    private void newest(Consumer consumer, Event event) {
        if (consumer.reads().stream().anyMatch(each -> each.isSameType(event) && each.version() > event.version())) {
            return;
        }
        unlessOneFits(application.readers(consumer, event).stream()
                        .flatMap(reader -> versions(event, reader.event())
                                .filter(each -> read(reader, each).isEmpty())
                                .map(each -> incomplete(reader, each))))
                .map(problem -> "The " + consumer.description() + " " + problem)
                .ifPresent(problems::add);
    }

    private Optional<String> incomplete(Reader reader, Event event) {
        ValueProbe probe = new ValueProbe(application, reader);
        List<String> unset = upcasts(reader, event) ? probe.unset(event) : List.of();
        return unset.isEmpty()
                ? probe.lostFromSamples(event).map(lost -> rejected(reader, event, lost))
                : Optional.of("would get no value for " + quoted(unset) + " in " + versionOf(event)
                        + ". Set each in the" + " Upcaster from version " + event.version()
                        + ", with addNull if old events have none.");
    }

    private static boolean upcasts(Reader reader, Event event) {
        return event.version() != 0 && reader.event().version() > event.version();
    }

    private static String fix(Reader reader, Event event) {
        return upcasts(reader, event)
                ? "Correct the Upcaster from version " + event.version() + "."
                : raiseVersion(reader.event());
    }

    private static String rejected(Reader reader, Event event, String lost) {
        return "would reject or misread " + versionOf(event) + ": " + lost + ". " + fix(reader, event);
    }

    private Optional<String> read(Consumer consumer, Event event) {
        List<Reader> readers = application.readers(consumer, event);
        if (readers.isEmpty()) {
            return Optional.of("The " + consumer.description() + " no longer takes events of " + event.name()
                    + ", so it would not process those that are stored or in flight. Restore the type, or keep a method"
                    + " for it until no such event is left.");
        }
        return unlessOneFits(readers.stream()
                        .flatMap(reader -> versions(event, reader.event()).map(each -> read(reader, each))))
                .map(problem -> "The " + consumer.description() + " " + problem);
    }

    private Optional<String> read(Reader reader, Event event) {
        if (!event.format().equals(reader.event().format()) && !event.samples().isEmpty()) {
            return Optional.of("has changed its format. " + changedFormat(event, reader.event()));
        }
        String fix = fix(reader, event);
        int newest = reader.choice().newestVersion();
        if (newest != 0 && newest < event.version()) {
            return Optional.of("reads only up to version " + newest + ", and would fail on " + versionOf(event)
                    + ". Raise the version of its class.");
        }
        Optional<Integer> missing = application.missingUpcaster(event, reader);
        if (missing.isPresent() && event.format().equals(Contract.JSON)) {
            return Optional.of(
                    "cannot read " + versionOf(event) + ". Add an Upcaster bean from version " + missing.get() + ".");
        }
        for (JsonValue sample : event.samples()) {
            Reading reading;
            try {
                reading = application.read(reader, event, sample);
            } catch (RuntimeException e) {
                return Optional.of(
                        "cannot read the recorded sample of " + versionOf(event) + ". " + fix + " Cause: " + e);
            }
            Optional<String> misread =
                    misread(reading, reader, upcasts(reader, event) ? Optional.empty() : Optional.of(event));
            if (misread.isPresent()) {
                return Optional.of("would misread " + versionOf(event) + ": " + misread.get() + ". " + fix);
            }
        }
        return new ValueProbe(application, reader).lost(event).map(lost -> rejected(reader, event, lost));
    }

    /** A class may leave fields out, and may have new ones, but both at once look like a rename. */
    private Optional<String> misread(Reading reading, Reader reader, Optional<Event> sameVersion) {
        if (reading.rewritten().isEmpty()) {
            return Optional.empty();
        }
        JsonFields payload = new JsonFields(List.of(reading.upcast()));
        JsonFields read = new JsonFields(List.of(reading.rewritten().get()));
        JsonFields declared =
                new JsonFields(Stream.concat(reader.event().samples().stream(), reading.rewritten().stream())
                        .toList());
        // One of several samples may leave a field out that the others have.
        JsonFields given =
                sameVersion.map(event -> new JsonFields(event.samples())).orElse(payload);
        List<String> unknown = given.replacedIn(declared);
        if (!unknown.isEmpty()) {
            return Optional.of("the payload has " + quoted(unknown) + ", but the class expects "
                    + quoted(declared.replacedIn(given)));
        }
        List<String> retyped = payload.retypedIn(read);
        if (!retyped.isEmpty()) {
            return Optional.of(String.join(", and ", retyped));
        }
        List<String> changed = new ArrayList<>(payload.changedIn(read));
        changed.removeAll(unstable(reader));
        return changed.isEmpty() ? Optional.empty() : Optional.of("reading changes the value of " + quoted(changed));
    }

    /** The fields that even today's samples do not keep, such as those of a getter that reads the clock. */
    private List<String> unstable(Reader reader) {
        return reader.event().samples().stream()
                .flatMap(sample -> application.read(reader, reader.event(), sample).rewritten().stream()
                        .flatMap(read ->
                                new JsonFields(List.of(sample)).changedIn(new JsonFields(List.of(read))).stream()))
                .toList();
    }

    /** The application's consumers may have classes of their own, which have to follow. */
    private void newVersion(Published now) {
        List<Integer> before = recorded.published().stream()
                .map(Published::event)
                .filter(now.event()::isSameType)
                .map(Event::version)
                .toList();
        if (before.isEmpty() || before.contains(now.event().version())) {
            return;
        }
        current.consumers().stream()
                .filter(each -> each.channel().equals(now.channel())
                        && !application.readers(each, now.event()).isEmpty())
                .forEach(each -> read(each, now.event()).ifPresent(problems::add));
    }

    private void group(String channel, Set<String> before) {
        Set<String> now = current.groups().getOrDefault(channel, Set.of());
        if (!now.equals(before)) {
            problems.add("The group of the channel '" + channel + "' was " + quoted(before) + " and is now "
                    + (now.isEmpty() ? "gone" : quoted(now))
                    + ". A new Kafka group reads the whole topic again, and events stay behind in an old queue or"
                    + " subscription. Set the old name as the incoming channel's 'group.id' (RabbitMQ: 'queue.name',"
                    + " JMS: 'subscription').");
        }
    }

    private static Optional<String> unlessOneFits(Stream<Optional<String>> candidates) {
        List<Optional<String>> all = candidates.toList();
        return all.contains(Optional.<String>empty()) ? Optional.empty() : all.get(0);
    }

    private static String changedFormat(Event before, Event now) {
        return "The format of " + versionOf(before) + " was " + before.format() + " and is now " + now.format()
                + ". Restore it, or publish the new format under a new type.";
    }

    private static String raiseVersion(Event event) {
        if (event.type().equals(Contract.ANY_TYPE)) {
            // An Upcaster is chosen by the event's type, which this class does not name.
            return "Undo the change. To rename a field in the class only, give it the payload's name with"
                    + " @JsonbProperty, or with Jackson's @JsonProperty.";
        }
        return event.version() == 0
                ? "Undo the change, or give the class a version in @ConsumedEvent, and convert older ones with an Upcaster."
                : "Undo the change, or raise the version to " + (event.version() + 1)
                        + " and give the consumers an Upcaster from version " + event.version() + ".";
    }

    private static String versionOf(Event event) {
        return (event.version() == 0 ? "events of " : "version " + event.version() + " of ") + event.name();
    }

    static String quoted(Collection<String> names) {
        return names.stream().collect(Collectors.joining("', '", "'", "'"));
    }
}
