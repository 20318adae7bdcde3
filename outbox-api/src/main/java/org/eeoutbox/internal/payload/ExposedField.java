package org.eeoutbox.internal.payload;

import org.jspecify.annotations.NullMarked;

/**
 * A field that its class hides from JSON, and that is published through a getter with another name.
 *
 * @param owner the class that declares the field
 * @param problem a sentence that names the field and the getter
 * @param fix a sentence that says how to hide the value
 * @param publishing the annotation with which the getter publishes the value on purpose
 */
@NullMarked
public record ExposedField(Class<?> owner, String problem, String fix, String publishing) {

    /**
     * Words the finding for the log.
     *
     * @return the problem and both ways out
     */
    public String warning() {
        return problem + " " + fix + " To publish it on purpose, mark the getter " + publishing + ".";
    }
}
