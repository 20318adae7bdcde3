package org.eeoutbox.tests.tenants.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Specializes;
import java.util.Optional;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.examples.tenants.ShopTenants;

@Specializes
@ApplicationScoped
public class DerivingTenants extends ShopTenants {
    @Override
    public Optional<String> derive(EventMetadata event) {
        return event.header("tenant");
    }
}
