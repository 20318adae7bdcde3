package org.eeoutbox.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.ShutdownSignalException;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepliesTest {

    @ParameterizedTest
    @CsvSource({
        "406, PRECONDITION_FAILED - message size 2000 is larger than configured max size 1000, PERMANENT",
        "406, PRECONDITION_FAILED - an interceptor has refused the message, UNKNOWN",
        "403, ACCESS_REFUSED - access to topic 'a' refused, DESTINATION",
        "404, NOT_FOUND - no exchange 'orders', CHANNEL"
    })
    void onlyAReplyAboutTheMessageIsPermanent(int code, String text, Trouble expected) {
        var close =
                new AMQP.Channel.Close.Builder().replyCode(code).replyText(text).build();

        assertThat(Replies.classify(new ShutdownSignalException(false, false, close, null)))
                .isEqualTo(expected);
    }
}
