package org.eeoutbox.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.security.enterprise.authentication.mechanism.http.HttpAuthenticationMechanism;
import jakarta.servlet.ServletContext;
import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Pattern;

/**
 * Finds the cases in which the console has to send the Basic challenge itself.
 *
 * <p>Payara and GlassFish give an application without a login Basic authentication against an initially empty realm, and
 * commit their own error page instead of one that shows the fix. WildFly checks the credentials of the Basic login in
 * {@code web.xml}, but {@code HttpServletRequest.authenticate} does not ask for them.
 */
final class DefaultLogin {

    static final String CHALLENGE = "Basic realm=\"outbox\"";

    private static final Pattern SERVERS = Pattern.compile("Payara|GlassFish");
    private static final Pattern OWN_LOGIN = Pattern.compile("login-config|httpservlet-security-provider");
    private static final Pattern BASIC = Pattern.compile("<auth-method>\\s*BASIC\\s*<");

    private DefaultLogin() {}

    static boolean appliesTo(ServletContext application) throws IOException {
        String server = application.getServerInfo();
        boolean basic = server.contains("WildFly")
                ? declares(application, BASIC, "web.xml")
                : SERVERS.matcher(server).find()
                        && !declares(application, OWN_LOGIN, "web.xml", "glassfish-web.xml", "payara-web.xml");
        return basic && !hasMechanism();
    }

    /** From Jakarta Security 4, a built-in mechanism has a qualifier of its own instead of the default one. */
    static boolean hasMechanism() {
        return !CDI.current()
                .select(HttpAuthenticationMechanism.class, Any.Literal.INSTANCE)
                .isUnsatisfied();
    }

    private static boolean declares(ServletContext application, Pattern text, String... descriptors)
            throws IOException {
        for (String descriptor : descriptors) {
            try (InputStream in = application.getResourceAsStream("/WEB-INF/" + descriptor)) {
                if (in != null
                        && text.matcher(new String(in.readAllBytes(), UTF_8)).find()) {
                    return true;
                }
            }
        }
        return false;
    }
}
