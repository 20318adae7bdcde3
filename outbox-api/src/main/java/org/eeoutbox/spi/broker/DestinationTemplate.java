package org.eeoutbox.spi.broker;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;

/**
 * Names an event's topic, queue or routing key, as in {@code events.{aggregateType}.{eventType}}. Immutable.
 *
 * <p>In an inserted value, each character other than an ASCII letter, a digit, {@code .}, {@code _} and {@code -} becomes
 * {@code _}, so that it cannot act as a broker's wildcard, path or option. The binding checks the name's length.
 */
public final class DestinationTemplate {

    /** The channel attribute that usually holds the template. */
    public static final String ATTRIBUTE = "destination-template";

    private static final String RULE = "a name with braces only in {aggregateType} and {eventType}, written without $";
    private static final String SAFE = "A-Za-z0-9._-";
    private static final Pattern UNSAFE = Pattern.compile("[^" + SAFE + "]");
    private static final Pattern PLACEHOLDER = Pattern.compile("(?<!\\$)\\{([^{}]*)}");

    private enum Field {
        AGGREGATE_TYPE,
        EVENT_TYPE
    }

    private final String text;

    /** One before each field, and one at the end. */
    private final List<String> literals;

    private final List<Field> fields;

    private DestinationTemplate(String text, List<String> literals, List<Field> fields) {
        this.text = text;
        this.literals = literals;
        this.fields = fields;
    }

    /**
     * Reads a channel's template.
     *
     * @param channel the channel's configuration
     * @param attribute the attribute that holds the template
     * @param fallback the destination if the attribute is unset, taken literally
     * @return the template
     * @throws org.eeoutbox.OutboxConfigurationException if it is malformed
     */
    public static DestinationTemplate of(ChannelAttributes channel, String attribute, String fallback) {
        try {
            return channel.value(attribute)
                    .map(DestinationTemplate::parse)
                    .orElseGet(() -> new DestinationTemplate(fallback, List.of(fallback), List.of()));
        } catch (IllegalArgumentException e) {
            channel.check(attribute, false, RULE);
            throw e;
        }
    }

    /**
     * Parses a template. Placeholders ignore case, blanks, dots, hyphens and underscores; {@code type} is the event type.
     *
     * @param text the template
     * @return the parsed template
     * @throws IllegalArgumentException if it has an unknown placeholder or a stray brace
     */
    public static DestinationTemplate parse(String text) {
        List<String> literals = List.of(PLACEHOLDER.split(text, -1));
        if (literals.stream().anyMatch(literal -> literal.contains("{") || literal.contains("}"))) {
            throw malformed(text);
        }
        List<Field> fields = new ArrayList<>();
        for (Matcher found = PLACEHOLDER.matcher(text); found.find(); ) {
            fields.add(
                    switch (found.group(1).replaceAll("[ ._-]", "").toLowerCase(Locale.ROOT)) {
                        case "aggregatetype" -> Field.AGGREGATE_TYPE;
                        case "eventtype", "type" -> Field.EVENT_TYPE;
                        default -> throw malformed(text);
                    });
        }
        return new DestinationTemplate(text, literals, fields);
    }

    private static IllegalArgumentException malformed(String text) {
        return new IllegalArgumentException("The destination template '" + text + "' must be " + RULE + ".");
    }

    /**
     * Fills in the placeholders.
     *
     * @param event the event being published
     * @return its destination
     */
    public String resolve(OutboxEvent event) {
        if (isConstant()) {
            return text;
        }
        OutboxMessage message = event.message();
        StringBuilder name = new StringBuilder(literals.get(0));
        for (int i = 0; i < fields.size(); i++) {
            String value = fields.get(i) == Field.AGGREGATE_TYPE ? message.aggregateType() : message.type();
            name.append(UNSAFE.matcher(value).replaceAll("_")).append(literals.get(i + 1));
        }
        return name.toString();
    }

    /**
     * Checks for placeholders.
     *
     * @return {@code true} if all events have the same destination
     */
    public boolean isConstant() {
        return fields.isEmpty();
    }

    /**
     * Checks for the event type.
     *
     * @return {@code true} if one aggregate's events can go to several destinations, with no order between them
     */
    public boolean splitsAggregates() {
        return fields.contains(Field.EVENT_TYPE);
    }

    /**
     * Lists what all destinations have in common.
     *
     * @return the template without its placeholders
     */
    public String fixedText() {
        return String.join("", literals);
    }

    /**
     * Describes the destinations for a subscription.
     *
     * @return a regular expression that matches every result of {@link #resolve}
     */
    public String regex() {
        return literals.stream().map(Pattern::quote).collect(Collectors.joining("[" + SAFE + "]+"));
    }

    @Override
    public String toString() {
        return text;
    }
}
