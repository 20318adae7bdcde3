package org.eeoutbox.console;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import java.io.IOException;
import java.io.Writer;
import java.util.Optional;
import java.util.function.Function;

/** A template's section that is shown if there is a text for the enclosing value. The text is then its context, and is escaped. */
record OptionalText<T>(Class<T> type, Function<T, Optional<String>> text) implements Mustache.InvertibleLambda {

    @Override
    public void execute(Template.Fragment section, Writer out) throws IOException {
        text.apply(type.cast(section.context())).ifPresent(found -> section.execute(found, out));
    }

    @Override
    public void executeInverse(Template.Fragment section, Writer out) throws IOException {
        if (text.apply(type.cast(section.context())).isEmpty()) {
            section.execute(out);
        }
    }
}
