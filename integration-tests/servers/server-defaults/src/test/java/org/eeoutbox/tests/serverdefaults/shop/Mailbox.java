package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Stands for a mail server: what it has accepted is not rolled back. */
@ApplicationScoped
public class Mailbox {
    private final Queue<String> mails = new ConcurrentLinkedQueue<>();

    public void send(String sender, Object text) {
        mails.add(sender + ":" + text);
    }

    public List<String> from(String sender) {
        return mails.stream()
                .filter(mail -> mail.startsWith(sender + ":"))
                .map(mail -> mail.substring(sender.length() + 1))
                .toList();
    }
}
