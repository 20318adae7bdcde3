package shop;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.logging.Logger;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

@ApplicationScoped
public class Deadlines {

    @Incoming("deadlines")
    @Idempotent("deadlines")
    public void on(PaymentOverdue overdue) {
        // Cancel the order here.
        Logger.getLogger("shop").info("Order " + overdue.orderId() + " was not paid in time.");
    }
}
