package org.eeoutbox.tests.enterprise;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.spi.HeaderProvider;

@ApplicationScoped
public class Stamps implements HeaderProvider {
    @Override
    public Map<String, String> headers(OutboxMessage message) {
        return Map.of("stamp", "stamped");
    }
}
