package org.eeoutbox.console.login;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Named;
import jakarta.security.enterprise.authentication.mechanism.http.OpenIdAuthenticationMechanismDefinition;
import org.eclipse.microprofile.config.ConfigProvider;

@Named
@ApplicationScoped
@OpenIdAuthenticationMechanismDefinition(
        providerURI = "${openIdLogin.provider}",
        clientId = "shop",
        clientSecret = "a-secret-of-at-least-32-characters",
        redirectURI = "${baseURL}/callback",
        redirectToOriginalResource = true,
        jwksConnectTimeout = 60_000,
        jwksReadTimeout = 60_000)
public class OpenIdLogin {
    public String getProvider() {
        return ConfigProvider.getConfig().getValue("login.provider", String.class);
    }
}
