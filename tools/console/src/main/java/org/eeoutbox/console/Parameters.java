package org.eeoutbox.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.internal.operations.Filters;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxInspection;

/** A request's parameters as the operations' types. An empty value counts as absent, as in a search form. */
record Parameters(Map<String, String> values) {

    private static final int DEFAULT_LIMIT = 50;
    private static final Pattern BETWEEN_IDS = Pattern.compile("[\\s,\"\\[\\]]+");
    private static final Pattern ID = Pattern.compile(
            "(?i)(?:urn:uuid:)?\\{?(\\p{XDigit}{8})-?(\\p{XDigit}{4})-?(\\p{XDigit}{4})-?(\\p{XDigit}{4})-?(\\p{XDigit}{12})}?");

    Parameters checkedFor(ConsoleRoute route) {
        for (String name : values.keySet()) {
            if (!route.parameters().contains(name)) {
                throw HttpError.badRequest(
                        "Unknown parameter '%.50s'. Accepted: %s.".formatted(name, route.parameters()));
            }
        }
        return this;
    }

    Optional<String> optional(String name) {
        return Optional.ofNullable(values.get(name)).filter(value -> !value.isEmpty());
    }

    String required(String name) {
        return optional(name).orElseThrow(() -> HttpError.badRequest("'" + name + "' is required."));
    }

    boolean flag(String name) {
        return switch (values.getOrDefault(name, "false").toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw invalid(name, "true or false");
        };
    }

    UUID id() {
        return uuid().orElseThrow(() -> invalid("id", "an event's UUID"));
    }

    /** Empty if the ID is some other text. */
    Optional<UUID> uuid() {
        return uuid(required("id"));
    }

    /** The IDs of a form's checkboxes, or of a JSON array. */
    List<UUID> ids() {
        List<UUID> ids = BETWEEN_IDS
                .splitAsStream(optional(Selection.FIELD).orElse(""))
                .filter(text -> !text.isEmpty())
                .map(text -> uuid(text).orElseThrow(() -> invalid(Selection.FIELD, "a list of events' UUIDs")))
                .distinct()
                .limit(OutboxInspection.MAX_PAGE + 1)
                .toList();
        if (ids.isEmpty() || ids.size() > OutboxInspection.MAX_PAGE) {
            throw HttpError.badRequest("Select from 1 to " + OutboxInspection.MAX_PAGE + " events.");
        }
        return ids;
    }

    private static Optional<UUID> uuid(String text) {
        var matcher = ID.matcher(text.strip());
        return matcher.matches()
                ? Optional.of(UUID.fromString(matcher.replaceFirst("$1-$2-$3-$4-$5")))
                : Optional.empty();
    }

    int limit() {
        int limit = optional("limit")
                .map(text -> text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0)
                .orElse(DEFAULT_LIMIT);
        if (limit < 1 || limit > OutboxInspection.MAX_PAGE) {
            throw invalid("limit", "from 1 to " + OutboxInspection.MAX_PAGE);
        }
        return limit;
    }

    EventState state() {
        String name = optional("state").orElse("quarantined");
        return Stream.of(EventState.values())
                .filter(state -> state.name().equalsIgnoreCase(name))
                .findAny()
                .orElseThrow(() -> invalid("state", "pending, waiting, quarantined or published"));
    }

    AggregateKey aggregate() {
        AggregateKey key = new AggregateKey(required("channel"), required("aggregateType"), required("aggregateId"));
        return optional("tenant")
                .map(tenant -> AggregateKey.ofTenant(tenant, key.channel(), key.type(), key.id()))
                .orElse(key);
    }

    AggregateRef aggregateOnAllChannels() {
        return new AggregateRef(required("aggregateType"), required("aggregateId"), optional("tenant"));
    }

    Intent intent() {
        return new Intent(required("reason"), flag("dryRun"));
    }

    EventCriteria criteria(EventState state) {
        return new Filters(
                        optional("tenant"),
                        optional("channel"),
                        optional("consumer"),
                        flag("includeParked"),
                        optional("aggregateType"),
                        optional("aggregateId"),
                        optional("type"),
                        optional("errorKind"),
                        time("from"),
                        time("until"))
                .in(state);
    }

    Optional<Instant> time(String name) {
        try {
            return optional(name).map(Parameters::instant);
        } catch (DateTimeException e) {
            throw invalid(name, "a time such as 2026-03-01, 2026-03-01 14:30 (UTC) or 2026-03-01T14:30:00+01:00");
        }
    }

    private static Instant instant(String text) {
        String iso = text.strip().toUpperCase(Locale.ROOT).replace(" UTC", "Z").replaceFirst(" ", "T");
        if (!iso.contains("T")) {
            return LocalDate.parse(iso).atStartOfDay().toInstant(ZoneOffset.UTC);
        }
        return DateTimeFormatter.ISO_DATE_TIME.withZone(ZoneOffset.UTC).parse(iso, Instant::from);
    }

    Parameters with(String name, String value) {
        Map<String, String> changed = new LinkedHashMap<>(values);
        changed.put(name, value);
        return new Parameters(changed);
    }

    /** The named parameters that have a value. */
    Parameters only(String spaceSeparated) {
        Map<String, String> kept = new LinkedHashMap<>();
        ConsoleRoute.names(spaceSeparated).forEach(name -> optional(name).ifPresent(value -> kept.put(name, value)));
        return new Parameters(kept);
    }

    String query() {
        return values.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + URLEncoder.encode(entry.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
    }

    private static HttpError invalid(String name, String expected) {
        return HttpError.badRequest("'" + name + "' must be " + expected + ".");
    }
}
