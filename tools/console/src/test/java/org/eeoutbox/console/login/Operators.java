package org.eeoutbox.console.login;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.security.enterprise.credential.UsernamePasswordCredential;
import jakarta.security.enterprise.identitystore.CredentialValidationResult;
import jakarta.security.enterprise.identitystore.IdentityStore;
import java.util.Set;

/** Makes every user of a form login an operator. */
@ApplicationScoped
public class Operators implements IdentityStore {
    public CredentialValidationResult validate(UsernamePasswordCredential login) {
        return new CredentialValidationResult(login.getCaller(), Set.of("outbox-operator"));
    }
}
