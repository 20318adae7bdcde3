package org.eeoutbox.internal.payload;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Pairs fields and getters as their authors do, which is more generous than the JSON libraries' rules. */
@NullMarked
public final class GetterNames {

    private static final Pattern GETTER_PREFIX = Pattern.compile("^(get|is)");
    private static final Pattern FIELD_PREFIX = Pattern.compile("^(m?_+|(is|m|f)(?=\\p{Lu}))");

    private GetterNames() {}

    /**
     * Recognizes pairs such as {@code isBlocked} and {@code isBlocked()}, {@code eMail} and {@code getEMail()}, or
     * {@code mPin} and {@code getPin()}.
     *
     * @param getter a method without parameters
     * @param field a field of the same object
     * @return whether their names suggest that the getter returns the field
     */
    public static boolean suggestsField(Method getter, Field field) {
        String property = GETTER_PREFIX.matcher(getter.getName()).replaceFirst("");
        String name = field.getName();
        return getter.getName().equals(name)
                || property.equalsIgnoreCase(name)
                || property.equalsIgnoreCase(FIELD_PREFIX.matcher(name).replaceFirst(""));
    }
}
