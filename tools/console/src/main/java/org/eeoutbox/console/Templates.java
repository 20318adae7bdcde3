package org.eeoutbox.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.samskivert.mustache.BasicCollector;
import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import java.io.StringReader;
import java.lang.reflect.RecordComponent;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.operations.EventWords;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.ConsumerView;
import org.eeoutbox.operations.Count;
import org.eeoutbox.operations.EventInfo;
import org.jspecify.annotations.Nullable;

/**
 * Renders Mustache templates, which escape every value. Besides map entries and record components, a template can use
 * {@code text.encoded} in a URL, {@code aggregate.query}, {@code aggregate.onAllChannels}, {@code event.plainId},
 * {@code name.label}, {@code channel.parking}, {@code channel.filter}, {@code state.text}, {@code text.traceParts}, {@code time.relative},
 * and {@code event.failed}, {@code sequence.ordinal}, {@code group.brief}, {@code group.mayHaveFailed}, {@code row.mayHaveFailed}, {@code consumer.mayReprocess} and {@code value.is-x} as conditions.
 */
final class Templates {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Set<ConsumerView.State> REPROCESSABLE =
            Set.of(ConsumerView.State.PROCESSED, ConsumerView.State.DISCARDED, ConsumerView.State.UNKNOWN);
    private static final Map<String, Template> COMPILED = new ConcurrentHashMap<>();
    private static final Mustache.Compiler COMPILER = Mustache.compiler()
            .nullValue("")
            .emptyStringIsFalse(true)
            .zeroIsFalse(true)
            .withCollector(new Lookup())
            .withFormatter(Templates::format)
            .withLoader(name -> new StringReader(source(name)));

    private Templates() {}

    static String render(String name, Object model) {
        return COMPILED.computeIfAbsent(name, key -> COMPILER.compile(source(key)))
                .execute(model);
    }

    private static String source(String name) {
        return Resources.text("templates/" + name + ".mustache");
    }

    static String format(Object value) {
        return switch (value) {
            case Instant time -> TIME.format(time);
            case Count count -> String.format(Locale.ROOT, "%,d%s", count.value(), count.capped() ? "+" : "");
            case Duration age -> age(age);
            // Mustache formats each section's value to see whether it is empty, and this one's text would list every
            // channel.
            case Dashboard _ -> "dashboard";
            case Enum<?> constant -> constant.name().toLowerCase(Locale.ROOT);
            default -> value.toString();
        };
    }

    private static String age(Duration age) {
        if (age.toHours() >= 2) {
            return age.toHours() + " h";
        } else if (age.toMinutes() >= 2) {
            return age.toMinutes() + " min";
        }
        return age.toSeconds() >= 2 ? age.toSeconds() + " s" : age.toMillis() + " ms";
    }

    static String relative(Instant time, Instant now) {
        Duration distance = Duration.between(time, now).abs();
        if (distance.toSeconds() < 2) {
            return "just now";
        }
        String text = distance.toDays() >= 2 ? distance.toDays() + " days" : age(distance);
        return time.isAfter(now) ? "in " + text : text + " ago";
    }

    private static String encode(Object value) {
        return URLEncoder.encode(value.toString(), UTF_8);
    }

    private static String query(AggregateKey key) {
        return "channel=" + encode(key.channel()) + "&aggregateType=" + encode(key.type()) + "&aggregateId="
                + encode(key.id());
    }

    static String query(AggregateRef aggregate) {
        return "aggregateType=" + encode(aggregate.type()) + "&aggregateId=" + encode(aggregate.id())
                + aggregate.tenant().map(tenant -> "&tenant=" + encode(tenant)).orElse("");
    }

    /** Turns {@code aggregateId} into "Aggregate ID". */
    private static String label(String name) {
        String words =
                name.replaceAll("(?=[A-Z])", " ").toLowerCase(Locale.ROOT).replaceAll("\\bid$", "ID");
        return Character.toUpperCase(words.charAt(0)) + words.substring(1);
    }

    private static final class Lookup extends BasicCollector {
        @Override
        public Mustache.@Nullable VariableFetcher createFetcher(Object context, String name) {
            if (name.startsWith("is-")) {
                return (value, key) -> key.equals("is-" + format(value));
            } else if (name.equals("encoded")) {
                return (value, key) -> encode(value);
            } else if (name.equals("label")) {
                return (value, key) -> label(value.toString());
            } else if (context instanceof Long && name.equals("ordinal")) {
                return (value, key) -> EventWords.isOrdinal(OptionalLong.of((Long) value));
            } else if (context instanceof Instant && name.equals("relative")) {
                return (value, key) -> relative((Instant) value, Instant.now());
            } else if (context instanceof String && name.equals("traceParts")) {
                return (value, key) -> TracePart.split((String) value);
            } else if (context instanceof String && name.equals("parking")) {
                return (value, key) -> ParkingChannel.parse((String) value).orElse(null);
            } else if (context instanceof String && name.equals("filter")) {
                return (value, key) -> ParkingChannel.parse((String) value)
                        .map(parts -> "channel=" + encode(parts.channel()) + "&consumer=" + encode(parts.consumer()))
                        .orElse("channel=" + encode(value));
            } else if (context instanceof IncomingStatus.State && name.equals("text")) {
                return (value, key) -> ((IncomingStatus.State) value).text();
            } else if (context instanceof AggregateKey && name.equals("query")) {
                return (value, key) -> query((AggregateKey) value);
            } else if (context instanceof AggregateKey && name.equals("onAllChannels")) {
                return (value, key) -> AggregateRef.of(((AggregateKey) value).type(), ((AggregateKey) value).id());
            } else if (context instanceof AggregateRef && name.equals("query")) {
                return (value, key) -> query((AggregateRef) value);
            } else if (context instanceof ConsumerView && name.equals("mayReprocess")) {
                return (value, key) ->
                        ((ConsumerView) value).typed() && REPROCESSABLE.contains(((ConsumerView) value).state());
            } else if (context instanceof EventInfo && name.equals("failed")) {
                return (value, key) -> ((EventInfo) value).hasFailed();
            } else if (context instanceof EventInfo && name.equals("plainId")) {
                return (value, key) -> ((EventInfo) value).plainAggregateId();
            } else if (context instanceof Dashboard.Group && name.equals("brief")) {
                return (value, key) -> ((Dashboard.Group) value).isBrief();
            } else if (context instanceof Dashboard.Group && name.equals("mayHaveFailed")) {
                return (value, key) -> ((Dashboard.Group) value).mayHaveFailed();
            } else if (context instanceof Dashboard.Row && name.equals("mayHaveFailed")) {
                return (value, key) -> ((Dashboard.Row) value).mayHaveFailed();
            } else if (context instanceof List<?> && name.equals("size")) {
                return (value, key) -> ((List<?>) value).size();
            } else if (context instanceof Map.Entry<?, ?> && (name.equals("key") || name.equals("value"))) {
                return (entry, key) ->
                        key.equals("key") ? ((Map.Entry<?, ?>) entry).getKey() : ((Map.Entry<?, ?>) entry).getValue();
            } else if (context instanceof Record) {
                for (RecordComponent component : context.getClass().getRecordComponents()) {
                    if (component.getName().equals(name)) {
                        return (value, key) -> Records.value(value, component);
                    }
                }
            }
            return super.createFetcher(context, name);
        }

        @Override
        public <K, V> Map<K, V> createFetcherCache() {
            return new ConcurrentHashMap<>();
        }
    }
}
