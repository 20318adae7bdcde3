package org.eeoutbox.console.shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.security.enterprise.credential.UsernamePasswordCredential;
import jakarta.security.enterprise.identitystore.CredentialValidationResult;
import jakarta.security.enterprise.identitystore.IdentityStore;
import java.util.Set;

/** A viewer, and a guest who has no role in the console. */
@ApplicationScoped
public class OtherUsers implements IdentityStore {
    public CredentialValidationResult validate(UsernamePasswordCredential login) {
        return Set.of("viewer", "guest").contains(login.getCaller())
                ? new CredentialValidationResult(login.getCaller(), Set.of("outbox-" + login.getCaller()))
                : CredentialValidationResult.INVALID_RESULT;
    }
}
