package org.eeoutbox.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.enterprise.inject.spi.CDI;
import jakarta.security.enterprise.authentication.mechanism.http.HttpAuthenticationMechanism;
import jakarta.servlet.ServletContext;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Payara and GlassFish give an application without a login Basic authentication against an initially empty realm, and
 * commit their own error page. To show the fix instead, the console has to send that challenge itself.
 */
final class DefaultLogin {

    static final String CHALLENGE = "Basic realm=\"outbox\"";

    private static final Pattern SERVERS = Pattern.compile("Payara|GlassFish");
    private static final Pattern OWN_LOGIN = Pattern.compile("login-config|httpservlet-security-provider");

    private DefaultLogin() {}

    static boolean appliesTo(ServletContext application) throws IOException {
        if (!SERVERS.matcher(application.getServerInfo()).find()) {
            return false;
        }
        for (String descriptor : List.of("web.xml", "glassfish-web.xml", "payara-web.xml")) {
            try (InputStream in = application.getResourceAsStream("/WEB-INF/" + descriptor)) {
                if (in != null
                        && OWN_LOGIN
                                .matcher(new String(in.readAllBytes(), UTF_8))
                                .find()) {
                    return false;
                }
            }
        }
        return CDI.current().select(HttpAuthenticationMechanism.class).isUnsatisfied();
    }
}
