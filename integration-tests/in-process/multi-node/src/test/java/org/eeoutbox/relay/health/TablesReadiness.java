package org.eeoutbox.relay.health;

import java.time.Duration;
import org.eeoutbox.relay.engine.RelayListener;

/** The state behind the readiness check outbox-tables, for a test that runs a relay without a node. */
public final class TablesReadiness {

    private final Pulse pulse = new Pulse(Duration.ofSeconds(1), System::nanoTime, () -> false);

    public RelayListener listener() {
        return pulse;
    }

    public boolean isUp() {
        return pulse.ready().up();
    }
}
