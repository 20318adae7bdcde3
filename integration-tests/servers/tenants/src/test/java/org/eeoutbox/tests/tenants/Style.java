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

/** How the persistence unit keeps tenants apart, as its page in the manual sets it up. */
enum Style {
    COLUMN("tenants/column.md", 0, Invoice.class),
    ECLIPSELINK_COLUMN("tenants/column.md", 1, MultitenantInvoice.class),
    SCHEMA("tenants/schema.md", 0, PlainInvoice.class),
    DATABASE("tenants/database.md", 0, PlainInvoice.class),
    ROW_SECURITY("tenants/row-security.md", 0, PlainInvoice.class);

    private final String page;
    private final int xmlBlock;
    private final Class<?> entity;

    Style(String page, int xmlBlock, Class<?> entity) {
        this.page = page;
        this.xmlBlock = xmlBlock;
        this.entity = entity;
    }

    Class<?> entity() {
        return entity;
    }

    String unitProperties() {
        return Pages.blocks(page, "xml").get(xmlBlock);
    }

    String settings() {
        return String.join("", Pages.blocks(page, "properties"));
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
