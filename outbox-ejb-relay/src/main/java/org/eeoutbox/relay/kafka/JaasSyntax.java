package org.eeoutbox.relay.kafka;

import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.eeoutbox.OutboxConfigurationException;

/** Checks {@code sasl.jaas.config} before a client does, whose error would quote a part of the password. */
final class JaasSyntax {

    static final String ATTRIBUTE = "sasl.jaas.config";
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"");
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{[^}]*}");

    private JaasSyntax() {}

    /** Throws if the text is malformed. The message has the description of its key, and nothing of the text. */
    static void check(String text, String key) {
        if (!mayBeValid(text)) {
            throw new OutboxConfigurationException(key
                    + " is malformed. Write it as: LoginModule required name=\"value\"; with the semicolon. A"
                    + " value must have no line break, and a backslash before each quote and backslash.");
        }
    }

    /** False only if the text is malformed whatever Kafka's config providers put into it. */
    static boolean mayBeValid(String text) {
        if (REFERENCE.matcher(QUOTED.matcher(text).replaceAll("")).find()) {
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
