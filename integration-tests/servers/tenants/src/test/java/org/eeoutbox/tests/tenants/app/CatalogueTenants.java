package org.eeoutbox.tests.tenants.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Specializes;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.eeoutbox.examples.tenants.DatabaseTenants;

/** Reads its tenants from a second non-XA data source, which cannot commit together with a tenant's. */
@Specializes
@ApplicationScoped
public class CatalogueTenants extends DatabaseTenants {
    @Override
    public boolean exists(String tenant) {
        return read("store", tenant).isPresent();
    }

    @Override
    public boolean isRetired(String tenant) {
        return read("retired", tenant).isPresent();
    }

    @Override
    public Optional<String> storeOf(String tenant) {
        return read("store", tenant);
    }

    private static Optional<String> read(String column, String tenant) {
        try (Connection connection = InitialContext.<DataSource>doLookup("java:/jdbc/catalogue")
                        .getConnection();
                PreparedStatement query = connection.prepareStatement("SELECT * FROM tenant WHERE name = ?")) {
            query.setString(1, tenant);
            try (ResultSet rows = query.executeQuery()) {
                return rows.next() ? Optional.ofNullable(rows.getString(column)) : Optional.empty();
            }
        } catch (SQLException | NamingException e) {
            throw new IllegalStateException("The catalogue is unavailable.", e);
        }
    }
}
