package org.eeoutbox.tests.production.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.security.enterprise.authentication.mechanism.http.BasicAuthenticationMechanismDefinition;
import jakarta.security.enterprise.credential.UsernamePasswordCredential;
import jakarta.security.enterprise.identitystore.CredentialValidationResult;
import jakarta.security.enterprise.identitystore.IdentityStore;
import java.util.Set;

@ApplicationScoped
@BasicAuthenticationMechanismDefinition(realmName = "outbox")
public class Login implements IdentityStore {
    public CredentialValidationResult validate(UsernamePasswordCredential login) {
        return login.compareTo("admin", "admin")
                ? new CredentialValidationResult("admin", Set.of("outbox-viewer"))
                : CredentialValidationResult.INVALID_RESULT;
    }
}
