package org.eeoutbox.internal.payload;

import jakarta.json.stream.JsonParser.Event;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One JSON name of a class. Thread-safe. */
public final class BeanProperty {
    private static final Set<Object> EMPTY =
            Set.of(Optional.empty(), OptionalInt.empty(), OptionalLong.empty(), OptionalDouble.empty());

    /** How a value gets into an instance. */
    public enum Input {
        /** It does not, as for a computed getter. */
        NONE,
        /** As an argument of the constructor or the factory method. */
        CREATOR,
        /** By a setter or a field, so that an absent value leaves the initial one. */
        SETTER
    }

    /**
     * How a value gets into a payload.
     *
     * @param accessor its field or getter
     * @param omitsOnlyNull false if the library may also omit other values, such as an empty list
     */
    public record Output(AccessibleObject accessor, boolean omitsOnlyNull) {}

    private final Class<?> owner;
    private final List<String> names;
    private final Input input;
    private final @Nullable Output output;
    private final Supplier<ValueShape> resolver;
    private volatile @Nullable ValueShape shape;
    private volatile @Nullable Boolean initialised;

    /**
     * Describes a property.
     *
     * @param owner its class
     * @param names its name, and then its aliases
     * @param input how it is read
     * @param output null unless it is written
     * @param shape called when a payload first has the property, since classes may refer to each other
     */
    public BeanProperty(
            Class<?> owner, List<String> names, Input input, @Nullable Output output, Supplier<ValueShape> shape) {
        this.owner = owner;
        this.names = List.copyOf(names);
        this.input = input;
        this.output = output;
        this.resolver = shape;
    }

    /** {@return the class that has the property} */
    public Class<?> owner() {
        return owner;
    }

    /** {@return its name in JSON; empty for the payload as a whole} */
    public String name() {
        return names.get(0);
    }

    /** {@return whether a payload's value reaches the instance} */
    public boolean isRead() {
        return input != Input.NONE;
    }

    List<String> aliases() {
        return names.subList(1, names.size());
    }

    boolean isWritten() {
        return output != null;
    }

    boolean omitsOnlyNull() {
        return output != null && output.omitsOnlyNull() && !isPrimitive();
    }

    boolean isPrimitive() {
        return output != null && typeOf(output.accessor()).isPrimitive();
    }

    /** Whether a value can be this property's, although only one of their names begins with "is". A boolean needs a boolean. */
    boolean mayBeFlag(Event value) {
        Class<?> type = shape() instanceof ValueShape.Scalar scalar
                ? scalar.type()
                : output == null ? Object.class : typeOf(output.accessor());
        boolean flag = type == boolean.class || type == Boolean.class || type == AtomicBoolean.class;
        return switch (value) {
            case START_OBJECT, START_ARRAY -> false;
            case VALUE_TRUE, VALUE_FALSE -> flag;
            default -> flag || shape() instanceof ValueShape.Scalar;
        };
    }

    ValueShape shape() {
        ValueShape known = shape;
        if (known == null) {
            known = resolver.get();
            shape = known;
        }
        return known;
    }

    /** Whether an absent value would arrive as something else than null, or than an empty optional. */
    boolean hasInitialValue() {
        Boolean known = initialised;
        if (known == null) {
            known = input == Input.SETTER && output != null && !isPrimitive() && isInitialised(output.accessor());
            initialised = known;
        }
        return known;
    }

    /** Only an instance shows it. Without one, setting the null is the safe choice. */
    private boolean isInitialised(AccessibleObject accessor) {
        try {
            Constructor<?> constructor = owner.getDeclaredConstructor();
            if (!constructor.trySetAccessible() || !accessor.trySetAccessible()) {
                return true;
            }
            Object blank = constructor.newInstance();
            Object value = accessor instanceof Field field ? field.get(blank) : ((Method) accessor).invoke(blank);
            return value == null
                    ? EMPTY.stream().anyMatch(typeOf(accessor)::isInstance) && typeOf(accessor) != Object.class
                    : EMPTY.stream().noneMatch(empty -> empty.equals(value));
        } catch (ReflectiveOperationException e) {
            return true;
        }
    }

    private static Class<?> typeOf(AccessibleObject accessor) {
        return accessor instanceof Field field ? field.getType() : ((Method) accessor).getReturnType();
    }
}
