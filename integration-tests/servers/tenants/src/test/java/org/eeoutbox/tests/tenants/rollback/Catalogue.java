package org.eeoutbox.tests.tenants.rollback;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.examples.tenants.TenantContext;
import org.eeoutbox.spi.Tenants;

/** The {@link Shop}'s tenants, from the table {@code tenant}. On release 4, the newer methods override nothing. */
@ApplicationScoped
public class Catalogue implements Tenants {

    @Inject
    Shop shop;

    @Override
    public Optional<String> current() {
        return TenantContext.get();
    }

    @Override
    public boolean exists(String tenant) {
        return find("SELECT name FROM tenant WHERE name = ?", tenant).isPresent();
    }

    @Override
    public boolean isRetired(String tenant) {
        return find("SELECT name FROM tenant WHERE retired AND name = ?", tenant)
                .isPresent();
    }

    @Override
    public Optional<String> derive(EventMetadata event) {
        return event.aggregateId().flatMap(id -> find("SELECT name FROM tenant WHERE derived_from = ?", id));
    }

    @Override
    public void runAs(String tenant, Runnable call) {
        Optional<String> before = TenantContext.get();
        TenantContext.set(Optional.of(tenant));
        try {
            call.run();
        } finally {
            TenantContext.set(before);
        }
    }

    @Override
    public void afterBegin(String tenant) {
        shop.setVariable(tenant);
    }

    @Override
    public Map<String, DataSource> stores() {
        return Routing.OWN_DATABASE.stream().collect(Collectors.toMap(name -> name, Routing::databaseOf));
    }

    private static Optional<String> find(String query, String value) {
        try (Connection connection = Routing.databaseOf("shop").getConnection();
                PreparedStatement statement = connection.prepareStatement(query)) {
            statement.setString(1, value);
            try (ResultSet rows = statement.executeQuery()) {
                return rows.next() ? Optional.of(rows.getString(1)) : Optional.empty();
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
