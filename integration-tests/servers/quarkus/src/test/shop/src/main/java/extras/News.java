package extras;

import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.tests.serverdefaults.shop.Mailbox;

/** Uses Quarkus's own messaging, with a class for which Quarkus generates the serializers. */
@ApplicationScoped
public class News {
    public record Headline(String text) {}

    @Inject
    @Channel("news-out")
    Emitter<Headline> out;

    @Inject
    Mailbox mailbox;

    void send(String text) {
        out.send(new Headline(text));
    }

    @Incoming("news")
    public Uni<Void> on(Headline headline) {
        return Uni.createFrom().voidItem().invoke(() -> mailbox.send("news", headline.text()));
    }
}
