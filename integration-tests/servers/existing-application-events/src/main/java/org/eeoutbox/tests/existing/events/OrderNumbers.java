package org.eeoutbox.tests.existing.events;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.UUID;

/** A bean that makes this jar an implicit bean archive. */
@ApplicationScoped
public class OrderNumbers {
    public String next() {
        return UUID.randomUUID().toString();
    }
}
