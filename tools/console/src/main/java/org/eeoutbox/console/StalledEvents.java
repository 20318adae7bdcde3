package org.eeoutbox.console;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import java.io.Writer;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.internal.relay.StalledConsumer;
import org.eeoutbox.operations.EventView;

/**
 * A template's section that is shown for each of this node's stalls at the enclosing event, which is a view or an ID. A broker's
 * message that is retried without parking leaves nothing in the tables, so the event's view lacks it.
 */
record StalledEvents(List<StalledConsumer> stalls) implements Mustache.InvertibleLambda {

    @Override
    public void execute(Template.Fragment section, Writer out) {
        at(section.context()).forEach(stall -> section.execute(stall, out));
    }

    @Override
    public void executeInverse(Template.Fragment section, Writer out) {
        if (at(section.context()).isEmpty()) {
            section.execute(out);
        }
    }

    private List<StalledConsumer> at(Object event) {
        Optional<String> id = Optional.of(event instanceof EventView view ? view.id() : (String) event);
        return stalls.stream().filter(stall -> stall.eventId().equals(id)).toList();
    }
}
