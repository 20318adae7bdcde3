package org.eeoutbox.jms;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSException;
import jakarta.transaction.RollbackException;
import java.util.Optional;
import org.eeoutbox.internal.report.FailureSummary;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JmsFailureTest {
    @ParameterizedTest
    @CsvSource({
        "[B4122]: too large,PERMANENT",
        "[C4095]: too large,PERMANENT",
        "[B4120]: queue full,DESTINATION",
        "[B4025]: broker full,DESTINATION",
        "CWSIK0025E: queue at its high limit,DESTINATION",
        "CWSIP0251E: queue at its high limit,DESTINATION",
        "CWSIS1574E: permanent store full,CHANNEL",
        "CWSIS1575E: temporary store full,CHANNEL",
        "no code,UNKNOWN"
    })
    void onlyItsOwnSizeQuarantinesAnEventAtOnce(String message, Trouble expected) {
        JmsSettings settings = new JmsSettings("orders", name -> Optional.empty(), name -> name);
        assertThat(JmsFailure.ofSend(settings, "orders", new JMSException(message))
                        .trouble())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "2030,MQRC_MSG_TOO_BIG_FOR_Q,PERMANENT",
        "2031,MQRC_MSG_TOO_BIG_FOR_Q_MGR,PERMANENT",
        "2218,MQRC_MSG_TOO_BIG_FOR_CHANNEL,PERMANENT",
        "2010,MQRC_DATA_LENGTH_ERROR,PERMANENT",
        "2009,MQRC_CONNECTION_BROKEN,CHANNEL",
        "2195,MQRC_UNEXPECTED_ERROR,UNKNOWN"
    })
    void ibmMqIsJudgedByTheReasonInTheLinkedException(int code, String reason, Trouble expected) {
        JmsSettings settings = new JmsSettings("orders", name -> Optional.empty(), name -> name);
        JMSException failure = new JMSException("JMSWMQ2007");
        failure.setLinkedException(new Exception("reason '" + code + "' ('" + reason + "')"));

        assertThat(JmsFailure.ofSend(settings, "orders", failure).trouble()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "[B4120]: queue full,BrokerFullException",
        "[B4025]: broker full,BrokerFullException",
        "CWSIK0025E: queue at its high limit,BrokerFullException",
        "CWSIS1574E: permanent store full,BrokerFullException",
        "no code,JMSException"
    })
    void theStatusNamesAFullBrokerOrElseTheProvidersException(String message, String expected) {
        JmsSettings settings = new JmsSettings("orders", name -> Optional.empty(), name -> name);
        JmsFailure failure = JmsFailure.ofSend(settings, "orders", new JMSException(message));

        assertThat(FailureSummary.of(failure).text()).isEqualTo(expected);
        assertThat(failure).as("the kind in metrics and stored errors").isExactlyInstanceOf(JmsFailure.class);
    }

    /** Payara drops the resource adapter's exception. */
    @Test
    void aRollbackWithoutACauseSaysWhereToFindIt() {
        JmsSettings settings = new JmsSettings("orders", name -> Optional.empty(), name -> name);
        assertThat(JmsFailure.ofChannel(settings, "receive", new RollbackException()))
                .hasMessageContaining("the server's log or the broker's");

        JMSException cause = new JMSException("The commit has failed.");
        cause.setLinkedException(new Exception("[B4304]: too many messages"));
        assertThat(JmsFailure.ofChannel(settings, "receive", new RollbackException().initCause(cause)))
                .hasMessage("Cannot receive: RollbackException: The commit has failed.: [B4304]: too many messages");
    }
}
