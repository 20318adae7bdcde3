package org.eeoutbox.jpa.payload;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.Mistake;
import org.eeoutbox.internal.payload.ExposedField;
import org.jspecify.annotations.NullMarked;

/** Reports a hidden field that is published as a {@link Mistake}. Thread-safe. */
@NullMarked
public final class ExposedFieldCheck {

    private final Config config;
    private final Set<ExposedField> passed = ConcurrentHashMap.newKeySet();

    public ExposedFieldCheck(Config config) {
        this.config = config;
    }

    /** Throws unless the application has accepted each field's class. */
    public void check(Collection<ExposedField> fields) {
        if (fields.isEmpty() || passed.containsAll(fields)) {
            return;
        }
        List<Mistake> mistakes = new ArrayList<>();
        for (ExposedField field : fields) {
            if (!passed.contains(field) && !new AcceptedClasses(config).contains(field.owner())) {
                String ifMeant =
                        "mark the getter " + field.publishing() + ", or " + AcceptedClasses.howToAccept(field.owner());
                mistakes.add(new Mistake(field.problem(), field.fix(), ifMeant));
            }
        }
        Mistake.refuse(mistakes);
        passed.addAll(fields);
    }
}
