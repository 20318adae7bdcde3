package org.eeoutbox.jpa.wiring.stores;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.eeoutbox.internal.consumer.InboxCounts;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.retention.Application;

/** Finds the name under which this application records its retention settings. */
final class ApplicationName {

    private static final System.Logger LOG = Log.named("org.eeoutbox.retention");

    private ApplicationName() {}

    static String of(StoreSettings settings, Iterable<InboxCounts> inboxes) {
        List<String> traits = new ArrayList<>(settings.traits());
        settings.channels().forEach(channel -> traits.add("channel " + channel));
        inboxes.forEach(inbox -> traits.addAll(inbox.consumers()));
        Set<String> deployment = new LinkedHashSet<>();
        for (String name : List.of("java:app/AppName", "java:module/ModuleName")) {
            try {
                deployment.add(String.valueOf(InitialContext.<Object>doLookup(name)));
            } catch (NamingException e) {
                LOG.log(System.Logger.Level.DEBUG, name + " is not bound.", e);
            }
        }
        return Application.name(deployment.isEmpty() ? "application" : String.join("/", deployment), traits);
    }
}
