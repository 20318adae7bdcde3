package org.eeoutbox.jpa.payload;

import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.ClassList;
import org.eeoutbox.internal.config.Setting;

/** The classes whose payloads the application has declared to be as it means them. */
record AcceptedClasses(Config config) {

    boolean contains(Class<?> type) {
        return new ClassList(config, Setting.PAYLOAD_ACCEPTED_CLASSES).contains(type);
    }

    /** Completes "If it is meant, ...". */
    static String howToAccept(Class<?> type) {
        return "add " + ClassList.entryFor(type) + " to '" + Setting.PAYLOAD_ACCEPTED_CLASSES.key() + "'";
    }

    static String ifMeant(Class<?> type) {
        return " If it is meant, " + howToAccept(type) + ".";
    }
}
