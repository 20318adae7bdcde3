package shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;

@ApplicationScoped
public class Mailer {
    @Inject
    MailService mail;

    @Incoming("orders")
    @Idempotent("mailer")
    public void on(OrderPlaced event, EventMetadata metadata) {
        mail.send(metadata.id(), "Thank you for your order of " + event.total());
    }
}
