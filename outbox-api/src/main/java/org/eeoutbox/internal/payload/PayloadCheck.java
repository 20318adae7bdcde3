package org.eeoutbox.internal.payload;

import jakarta.json.stream.JsonParser.Event;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.eeoutbox.internal.payload.PayloadOrigin.Relation;
import org.eeoutbox.internal.payload.ValueShape.Scalar;
import org.eeoutbox.internal.reflect.Types;
import org.jspecify.annotations.Nullable;

/**
 * Makes sure that a consumer gets the values that were sent, before a library reads the payload. It rejects only what the
 * library would get wrong in silence, and leaves the rest to it.
 *
 * <p>An absent property is no fault by itself: producers omit nulls and zeros, and classes gain fields. It is one if the object also has
 * a name that the class does not know, and the value seems to be there: in another spelling, under its former name, or in an envelope.
 */
public final class PayloadCheck extends ShapeWalk {
    private static final int MAX_NAMES = 10;

    /** A producer may send a map where the class has a bean, and its keys, such as addresses or ids, are data. */
    private static final Pattern PLAIN_NAME = Pattern.compile("[\\p{L}_$@][\\p{L}_-]{0,49}\\d{0,2}");

    private static final Set<String> ENVELOPES = Set.of("data", "message", "payload", "after");

    private static final FieldsHeader NO_HEADER = new FieldsHeader(Set.of(), Set.of(), Set.of());

    private final PayloadOrigin origin;

    /** The writer knows no type arguments, so its header says nothing about their properties. */
    private final boolean generic;

    private @Nullable FieldsHeader header;
    private boolean hasHeader;

    private PayloadCheck(String json, Type type, PayloadOrigin origin) {
        super(json, BeanProperty::isRead);
        this.origin = origin;
        this.generic = !(type instanceof Class<?>);
    }

    /**
     * Checks a payload.
     *
     * @param json the payload
     * @param type the consumer's class
     * @param shape that of the class
     * @param origin what is known about the writer
     * @return the same instance, or a copy with the nulls that must replace initial values, and with times in place of days
     * @throws org.eeoutbox.OutboxPayloadException if a value would be changed or lost
     */
    public static String check(String json, Type type, ValueShape shape, PayloadOrigin origin) {
        PayloadCheck check = new PayloadCheck(json, type, origin);
        return check.walk(Types.raw(type), shape) ? check.edited() : json;
    }

    @Override
    protected void scalar(JsonToken token, Scalar shape, BeanProperty place) {
        if (!shape.exact().test(token)) {
            throw new ValueMismatchException(place.owner(), place.name(), shape.type());
        }
        if (shape.type() == Date.class && !shape.formatted()) {
            ExactTimes.startOfSqlDate(token.text()).ifPresent(this::replace);
        }
    }

    @Override
    void notEntries(BeanProperty place) {
        throw new ValueMismatchException(place.owner(), place.name(), Map.class);
    }

    @Override
    Differences differences(BeanShape shape, BeanProperty place) {
        return new Comparison(shape, place);
    }

    private FieldsHeader header() {
        if (header == null) {
            Optional<FieldsHeader> sent = origin.header().get();
            hasHeader = sent.isPresent();
            header = sent.orElse(NO_HEADER);
        }
        return header;
    }

    private final class Comparison implements Differences {
        private final BeanShape bean;
        private final BeanProperty place;
        private final List<String> unknown = new ArrayList<>(0);
        private final Map<BeanProperty, String> respelled = new HashMap<>(0);

        private final boolean topLevel = tokens.position() == 0;

        /** The class's properties that are inside a member with an envelope's name, and that name. */
        private final Map<BeanProperty, String> wrapped = new HashMap<>(0);

        Comparison(BeanShape bean, BeanProperty place) {
            this.bean = bean;
            this.place = place;
        }

        @Override
        public void unknown(String name, Event value) {
            if (origin.relation() != Relation.VIEW
                    && header().ofSubclasses().contains(FieldsHeader.path(place, name))) {
                String fix = "Declare the subclass, or list it in @JsonbTypeInfo (with Jackson, @JsonTypeInfo)"
                        + " and add its name to the stored events.";
                // No event with such a property can be read, so a consumer of its superclass gets that class.
                if (Modifier.isAbstract(bean.type().getModifiers())) {
                    throw new LostStateException(
                            place.name(),
                            "it was fired as a subclass of " + bean.type().getName() + ". " + fix);
                }
                throw new NameMismatchException(
                        place.owner(),
                        "its '" + place.name() + "' was fired as a subclass of "
                                + bean.type().getName() + ", and " + shown(List.of(name)) + " would be lost. " + fix);
            }
            if (unknown.size() < MAX_NAMES) {
                unknown.add(name);
            }
            for (BeanProperty similar : bean.spelledLike(name)) {
                if (BeanShape.hasIsPrefix(name) == BeanShape.hasIsPrefix(similar.name()) || similar.mayBeFlag(value)) {
                    respelled.putIfAbsent(similar, name);
                }
            }
            if (topLevel && ENVELOPES.contains(name.toLowerCase(Locale.ROOT))) {
                searchEnvelope(name, value);
            } else {
                tokens.skip(value);
            }
        }

        private void searchEnvelope(String envelope, Event value) {
            if (value == Event.START_OBJECT) {
                while (tokens.next() != Event.END_OBJECT) {
                    bean.spelledLike(tokens.text()).forEach(each -> wrapped.put(each, envelope));
                    searchEnvelope(envelope, tokens.next());
                }
            } else if (value == Event.VALUE_STRING && tokens.text().startsWith("{")) {
                // Some envelopes, such as that of Amazon SNS, have the JSON in a string.
                String text = tokens.text();
                bean.properties().stream()
                        .filter(each -> text.contains('"' + each.name() + '"'))
                        .forEach(each -> wrapped.put(each, envelope));
            } else {
                tokens.skip(value);
            }
        }

        @Override
        public void end(List<BeanProperty> absent, boolean sharesName) {
            List<BeanProperty> missing = new ArrayList<>(0);
            for (BeanProperty property : absent) {
                if (origin.relation() != Relation.VIEW && wasNull(property)) {
                    restoreNull(property);
                } else if (!unknown.isEmpty() && property.isRead() && !wasNull(property) && !wasOmitted(property)) {
                    missing.add(property);
                }
            }
            if (!missing.isEmpty()) {
                refuseOtherSpelling(missing);
                refuseEnvelope(missing, topLevel && !sharesName);
                refuseRename(missing);
            }
        }

        private void restoreNull(BeanProperty property) {
            if (property.hasInitialValue()) {
                addNull(property.name());
            } else if (property.isPrimitive()
                    && property.isRead()
                    && property.shape() instanceof Scalar scalar
                    && !wasOmitted(property)) {
                throw new NameMismatchException(
                        bean.type(),
                        "its '" + property.name() + "' was fired as null, which the type " + scalar.type()
                                + " cannot hold. Declare the wrapper type again, or raise the event's version and set"
                                + " a value in an Upcaster bean.");
            }
        }

        private boolean wasNull(BeanProperty property) {
            return header().nulls().contains(FieldsHeader.path(place, property.name()));
        }

        private boolean wasOmitted(BeanProperty property) {
            return header().omitted().contains(FieldsHeader.path(place, property.name()));
        }

        private void refuseOtherSpelling(List<BeanProperty> missing) {
            for (BeanProperty property : missing) {
                String sent = respelled.get(property);
                if (sent != null) {
                    throw new NameMismatchException(
                            bean.type(),
                            "it spells '" + property.name() + "' as " + shown(List.of(sent)) + ". Give the property the"
                                    + " producer's name with @JsonbProperty (with Jackson, @JsonProperty).");
                }
            }
        }

        /** An event with the header was fired as it is, so either sign alone is only a class that leaves out a part. */
        private void refuseEnvelope(List<BeanProperty> missing, boolean onlyOtherNames) {
            List<BeanProperty> inside =
                    missing.stream().filter(wrapped::containsKey).toList();
            if (!inside.isEmpty() && (onlyOtherNames || !hasHeader)) {
                throw new NameMismatchException(
                        bean.type(),
                        "it has " + names(inside) + " only inside " + shown(List.of(wrapped.get(inside.getFirst())))
                                + ". Add that property to the consumer's class, with a class of its own for the content,"
                                + " or take a JsonObject.");
            }
            if (onlyOtherNames && !hasHeader) {
                throw new NameMismatchException(
                        bean.type(),
                        "it has " + shown(unknown) + " but none of " + names(missing) + ", like an envelope or a"
                                + " pointer. Declare a property that is always sent, or take a JsonObject.");
            }
        }

        /** Without the header, an absent reference may have been null. */
        private void refuseRename(List<BeanProperty> missing) {
            if (origin.relation() != Relation.SAME) {
                return;
            }
            boolean certain = hasHeader && !generic;
            List<BeanProperty> gone = missing.stream()
                    .filter(each -> each.isWritten() && (certain || each.isPrimitive()))
                    .toList();
            if (!gone.isEmpty()) {
                throw new NameMismatchException(
                        bean.type(),
                        "it lacks " + names(gone) + " and has " + shown(unknown) + ", as after a rename. Raise the"
                                + " event's version and add an Upcaster bean, or repair the event.");
            }
        }
    }

    private static String names(List<BeanProperty> properties) {
        return quoted(properties.stream().map(BeanProperty::name).toList());
    }

    /** Quotes the payload's names, unless they may be secrets or data. */
    private String shown(List<String> names) {
        List<String> plain =
                names.stream().filter(PLAIN_NAME.asMatchPredicate()).toList();
        if (origin.encrypted() || plain.isEmpty()) {
            return "another property (name withheld)";
        }
        return quoted(plain) + (plain.size() < names.size() ? " and others (names withheld)" : "");
    }

    private static String quoted(Collection<String> names) {
        return names.stream().limit(MAX_NAMES).collect(Collectors.joining("', '", "'", "'"));
    }
}
