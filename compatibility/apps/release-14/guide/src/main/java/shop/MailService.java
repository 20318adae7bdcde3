package shop;

import jakarta.enterprise.context.ApplicationScoped;
import java.nio.file.Files;
import java.nio.file.Path;

@ApplicationScoped
public class MailService {
    public void send(String idempotencyKey, String text) {
        if (Files.exists(Path.of("mail-down"))) {
            throw new IllegalStateException("The mail service is down.");
        }
        System.out.println("Mail " + idempotencyKey + ": " + text);
    }
}
