package org.eeoutbox.console;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import org.eeoutbox.internal.relay.RelayStatus;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.spi.InboxCounts;

/** The beans behind the console. A node may lack the relay and the inbox. */
@Dependent
final class Backend {

    final OutboxOperations operations;
    final OutboxInspection inspection;
    final RelayStatus relay;
    final List<InboxCounts> inboxes;

    @Inject
    Backend(
            OutboxOperations operations,
            OutboxInspection inspection,
            Instance<RelayStatus> relay,
            Instance<InboxCounts> inboxes) {
        this(
                operations,
                inspection,
                relay.isResolvable() ? relay.get() : Map::of,
                inboxes.stream().toList());
    }

    Backend(OutboxOperations operations, OutboxInspection inspection, RelayStatus relay, List<InboxCounts> inboxes) {
        this.operations = operations;
        this.inspection = inspection;
        this.relay = relay;
        this.inboxes = inboxes;
    }
}
