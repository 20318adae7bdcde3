package org.eeoutbox.relay.kafka;

import java.util.Map;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;

/** Checks {@code sasl.jaas.config} before a client does, whose error would quote a part of the password. */
final class JaasSyntax {

    static final String ATTRIBUTE = "sasl.jaas.config";
    static final String RULE =
            "of the form: LoginModule required name=\"value\"; with the semicolon, and with a backslash before each quote and backslash in a value";

    private JaasSyntax() {}

    /** False only if the text is malformed whatever Kafka's config providers put into it. */
    static boolean mayBeValid(String text) {
        if (text.replaceAll("\"[^\"]*\"", "").contains("${")) {
            return true;
        }
        try {
            JaasContext.loadClientContext(Map.of(ATTRIBUTE, new Password(text)));
            return true;
        } catch (IllegalArgumentException e) {
            return !String.valueOf(e.getMessage()).contains("JAAS config");
        } catch (LinkageError hiddenByTheServer) {
            return true;
        }
    }
}
