package org.eeoutbox.jpa.payload;

import java.util.LinkedHashSet;
import java.util.Set;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.ClassList;
import org.eeoutbox.internal.config.Mistake;
import org.eeoutbox.internal.config.Setting;

/** Collects where JSON-B maps one class differently from Jackson, and words that as one {@link Mistake}. */
final class ClassDifferences {

    private final Class<?> type;
    private final Set<String> differences = new LinkedHashSet<>();
    private final Set<String> fixes = new LinkedHashSet<>();

    ClassDifferences(Class<?> type) {
        this.type = type;
    }

    /** The difference completes "JSON-B ...", and the fix "Either ...". */
    void add(String difference, String fix) {
        differences.add(difference);
        fixes.add(fix);
    }

    /** Whether there is a difference that the application has not accepted. */
    boolean isMistake(Config config) {
        return !differences.isEmpty() && !isAccepted(type, config);
    }

    static boolean isAccepted(Class<?> type, Config config) {
        return new ClassList(config, Setting.PAYLOAD_ACCEPTED_CLASSES).contains(type);
    }

    Mistake inReading() {
        return mistake("reads", ".");
    }

    Mistake inWriting() {
        return mistake("writes", ". Both change the payload, so prepare its consumers first.");
    }

    private Mistake mistake(String verb, String endOfFix) {
        return new Mistake(
                "JSON-B " + verb + " " + type.getName() + " differently from Jackson: it "
                        + String.join("; it ", differences) + ".",
                "Either " + String.join(" and ", fixes) + ", or " + ConsumedClassCheck.ADD_JACKSON + endOfFix,
                howToAccept(type));
    }

    static String howToAccept(Class<?> type) {
        return "add " + ClassList.entryFor(type) + " to '" + Setting.PAYLOAD_ACCEPTED_CLASSES.key() + "'";
    }
}
