package org.eeoutbox.relay.engine;

import java.util.List;
import java.util.function.Consumer;

/** Tells all listeners, and lets none of them disturb the relay or each other. */
final class Listeners {

    private final List<RelayListener> listeners;

    Listeners(List<RelayListener> listeners) {
        this.listeners = listeners;
    }

    void tell(Consumer<RelayListener> what) {
        for (RelayListener listener : listeners) {
            try {
                what.accept(listener);
            } catch (VirtualMachineError e) {
                throw e;
            } catch (Throwable dropped) {
                // A listener has no say in the delivery, and there is nobody else to tell.
            }
        }
    }
}
