package org.eeoutbox.examples.recipes;

import jakarta.enterprise.context.ApplicationScoped;
import org.apache.kafka.common.InvalidRecordException;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.FailureClassifier;

/** Quarantines a record at once if the broker's schema validation rejects it. */
@ApplicationScoped
public class InvalidRecords implements FailureClassifier {

    @Override
    public Trouble classify(OutboxEvent event, Throwable cause) {
        boolean invalid = cause instanceof InvalidRecordException
                && String.valueOf(cause.getMessage()).contains("schema");
        return invalid ? Trouble.PERMANENT : Trouble.UNKNOWN;
    }
}
