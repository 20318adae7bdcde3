package org.eeoutbox.tests.tenants;

import java.util.List;
import org.eeoutbox.examples.tenants.Account;
import org.eeoutbox.examples.tenants.Accounts;
import org.eeoutbox.examples.tenants.DatabaseTenants;
import org.eeoutbox.examples.tenants.Invoice;
import org.eeoutbox.examples.tenants.MultitenantInvoice;
import org.eeoutbox.examples.tenants.SecuredTenants;
import org.eeoutbox.examples.tenants.ShopTenants;
import org.eeoutbox.examples.tenants.TenantDatabases;
import org.eeoutbox.examples.tenants.TenantListener;
import org.eeoutbox.examples.tenants.TenantSchemas;
import org.eeoutbox.tests.tenants.app.DerivingTenants;
import org.eeoutbox.tests.tenants.app.LedgerEjb;
import org.eeoutbox.tests.tenants.app.PlainInvoice;
import org.eeoutbox.tests.tenants.app.Secured;

/** How the persistence unit keeps tenants apart, as its section of the manual sets it up. */
enum Style {
    COLUMN("topics/tenants.md", "Hibernate", Invoice.class),
    ECLIPSELINK_COLUMN("topics/tenants.md", "EclipseLink", MultitenantInvoice.class),
    SCHEMA("topics/tenants.md", "A schema per tenant", PlainInvoice.class),
    DATABASE("topics/tenants/database.md", "A database per tenant", PlainInvoice.class),
    ROW_SECURITY("topics/tenants.md", "Row-level security", PlainInvoice.class);

    private final String page;
    private final String heading;
    private final Class<?> entity;

    Style(String page, String heading, Class<?> entity) {
        this.page = page;
        this.heading = heading;
        this.entity = entity;
    }

    Class<?> entity() {
        return entity;
    }

    String unitProperties() {
        return Pages.blocks(page, heading, "xml").get(0);
    }

    String settings() {
        return String.join("", Pages.blocks(page, heading, "properties"));
    }

    List<Class<?>> beans() {
        return switch (this) {
            case DATABASE -> List.of(DatabaseTenants.class);
            case ROW_SECURITY ->
                List.of(ShopTenants.class, SecuredTenants.class, Accounts.class, Secured.class, LedgerEjb.class);
            default -> List.of(ShopTenants.class, DerivingTenants.class);
        };
    }

    List<Class<?>> providerClasses() {
        return switch (this) {
            case COLUMN -> List.of();
            case ROW_SECURITY -> List.of(Account.class);
            case ECLIPSELINK_COLUMN -> List.of(TenantListener.class);
            case SCHEMA -> List.of(TenantSchemas.class);
            case DATABASE -> List.of(TenantDatabases.class);
        };
    }
}
