package org.eeoutbox.quarkus.internal;

import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.internal.host.HostLogin;

/** A bean only in an application without Quarkus's security. Thread-safe. */
@Singleton
public class MissingLogin implements HostLogin {

    static final String ADVICE =
            "The application has no login. Add a security extension, such as quarkus-oidc or quarkus-elytron-security-properties-file.";

    MissingLogin() {}

    @Override
    public Optional<String> callerInAnyRole(List<String> roles) {
        return Optional.empty();
    }

    @Override
    public String advice() {
        return ADVICE;
    }
}
