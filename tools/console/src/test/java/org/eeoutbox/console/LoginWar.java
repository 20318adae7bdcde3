package org.eeoutbox.console;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import org.eeoutbox.console.login.Callback;
import org.eeoutbox.console.login.OpenIdLogin;
import org.eeoutbox.console.login.Operators;
import org.eeoutbox.console.login.Quarantine;
import org.eeoutbox.console.shop.FormLogin;
import org.eeoutbox.lab.MockOidcProvider;
import org.eeoutbox.lab.War;
import org.jspecify.annotations.NullMarked;

/** An application for each kind of login. With a security constraint, the console never sees a request without a session. */
@NullMarked
enum LoginWar {
    /** Jakarta Security's OpenID Connect. */
    OPENID,
    OPENID_WITH_CONSTRAINT,
    /** Jakarta Security's form. */
    FORM,
    /** The form of {@code web.xml}, for the server's own user {@code admin}. */
    SERVLET_FORM,
    WILDFLY_OIDC;

    @SuppressWarnings("InlineFormatString") // A long template.
    private static final String LOGIN_PAGE = """
            <main><h1>Login</h1><form method="post" action="/%s/j_security_check">
              <input type="hidden" name="j_username" value="admin">
              <input type="hidden" name="j_password" value="%s">
              <button>Log in</button>
            </form></main>
            """;

    @SuppressWarnings("InlineFormatString") // A long template.
    private static final String CONSTRAINED = """
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
              <security-constraint>
                <web-resource-collection>
                  <web-resource-name>console</web-resource-name>
                  <url-pattern>/outbox-console/*</url-pattern>
                </web-resource-collection>
                <auth-constraint><role-name>outbox-operator</role-name></auth-constraint>
              </security-constraint>
              %s
            </web-app>
            """;

    private static final String FORM_CONFIG = """
            <login-config>
              <auth-method>FORM</auth-method>
              <form-login-config>
                <form-login-page>/login.html</form-login-page>
                <form-error-page>/login.html</form-error-page>
              </form-login-config>
            </login-config>
            """;
    private static final String OIDC_CONFIG = "<login-config><auth-method>OIDC</auth-method></login-config>";

    @SuppressWarnings("InlineFormatString") // A long template.
    private static final String OIDC_JSON = """
            {"client-id":"shop","provider-url":"%s","ssl-required":"none","credentials":{"secret":"secret"}}
            """;

    String contextRoot() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean hasConstraint() {
        return this != OPENID && this != FORM;
    }

    Path build(Path directory, MockOidcProvider provider) throws IOException {
        War war = ShopWar.withoutRelay(directory.resolve(contextRoot() + ".war"), "login.provider=" + provider.url())
                .withClass(Quarantine.class)
                .withFile("login.html", LOGIN_PAGE.formatted(contextRoot(), Client.PASSWORD));
        War withLogin =
                switch (this) {
                    case OPENID -> withOpenId(war);
                    case OPENID_WITH_CONSTRAINT -> constrained(withOpenId(war), "");
                    case FORM -> war.withClass(FormLogin.class).withClass(Operators.class);
                    case SERVLET_FORM -> constrained(war, FORM_CONFIG);
                    case WILDFLY_OIDC ->
                        constrained(war, OIDC_CONFIG)
                                .withFile("WEB-INF/oidc.json", OIDC_JSON.formatted(provider.url()));
                };
        return withLogin.path();
    }

    private static War withOpenId(War war) throws IOException {
        return war.withClass(OpenIdLogin.class).withClass(Callback.class);
    }

    private static War constrained(War war, String login) throws IOException {
        return war.withFile("WEB-INF/web.xml", CONSTRAINED.formatted(login));
    }
}
