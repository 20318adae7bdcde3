package shop;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;

@ApplicationScoped
public class FakeMailService extends MailService {
    private final List<String> sent = new ArrayList<>();
    private boolean down;

    @Override
    public void send(String idempotencyKey, String text) {
        if (down) {
            throw new IllegalStateException("The mail service is down.");
        }
        sent.add(text);
    }

    public void setDown(boolean down) {
        this.down = down;
    }

    public List<String> sent() {
        return sent;
    }
}
