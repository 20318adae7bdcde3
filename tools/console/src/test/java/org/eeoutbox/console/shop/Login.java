package org.eeoutbox.console.shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.security.enterprise.authentication.mechanism.http.BasicAuthenticationMechanismDefinition;
import jakarta.security.enterprise.credential.UsernamePasswordCredential;
import jakarta.security.enterprise.identitystore.CredentialValidationResult;
import jakarta.security.enterprise.identitystore.IdentityStore;
import java.util.Set;
import org.eclipse.microprofile.config.ConfigProvider;

@ApplicationScoped
@BasicAuthenticationMechanismDefinition(realmName = "outbox")
public class Login implements IdentityStore {
    public CredentialValidationResult validate(UsernamePasswordCredential login) {
        String password = ConfigProvider.getConfig().getValue("console.password", String.class);
        return login.compareTo("admin", password)
                ? new CredentialValidationResult("admin", Set.of("outbox-operator"))
                : CredentialValidationResult.INVALID_RESULT;
    }
}
