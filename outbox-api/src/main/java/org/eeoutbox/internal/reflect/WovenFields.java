package org.eeoutbox.internal.reflect;

import java.lang.reflect.Member;
import java.util.regex.Pattern;

/** The bookkeeping fields that EclipseLink and Hibernate add to entities and embeddables. */
public final class WovenFields {

    private static final Pattern NAME = Pattern.compile("_persistence_|\\$\\$_");

    private WovenFields() {}

    /** Whether a JPA provider added the field. They mark only some of theirs as transient or synthetic. */
    public static boolean includes(Member field) {
        return NAME.matcher(field.getName()).lookingAt();
    }
}
