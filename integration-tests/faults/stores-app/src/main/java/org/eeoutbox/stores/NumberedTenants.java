package org.eeoutbox.stores;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.eeoutbox.spi.Tenants;

/** Each tenant has the store of its name. The system property {@code stores.count} says how many there are. */
@ApplicationScoped
public class NumberedTenants implements Tenants {

    private final Set<String> names = first(Integer.getInteger("stores.count", 0));

    @Override
    public Optional<String> current() {
        return TenantContext.current();
    }

    @Override
    public boolean exists(String tenant) {
        return names.contains(tenant);
    }

    @Override
    public void runAs(String tenant, Runnable call) {
        TenantContext.runAs(tenant, call);
    }

    @Override
    public Map<String, DataSource> stores() {
        return names.stream().collect(Collectors.toMap(name -> name, Pools::of));
    }

    private static Set<String> first(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(i -> "t" + i).collect(Collectors.toUnmodifiableSet());
    }
}
