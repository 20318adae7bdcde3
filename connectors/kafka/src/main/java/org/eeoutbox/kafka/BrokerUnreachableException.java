package org.eeoutbox.kafka;

import org.apache.kafka.common.errors.TimeoutException;

/** Replaces the client's timeout "not present in metadata" where no broker has said that the topic is missing. */
final class BrokerUnreachableException extends TimeoutException {

    private static final long serialVersionUID = 1L;

    BrokerUnreachableException(String servers, String loginAdvice) {
        super("Kafka has not answered at " + servers
                + ". Check that it is running, and that 'security.protocol' matches its listener." + loginAdvice);
    }
}
