package org.eeoutbox.testing.junit;

import java.util.List;
import java.util.Optional;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.internal.tenant.TenantNames;
import org.eeoutbox.relay.consumer.Tenancy;
import org.eeoutbox.relay.consumer.TenantException;

/** Narrows a {@link TestOutbox} to one tenant. Without a name it changes nothing. */
record TenantView(Optional<Tenancy> tenancy, Optional<String> name) {

    TenantView of(String tenant) {
        TenantNames.whyInvalid(tenant).ifPresent(reason -> {
            throw new IllegalArgumentException("No tenant can have that name, since " + reason + ".");
        });
        return new TenantView(tenancy, Optional.of(tenant));
    }

    List<OutboxMessage> select(List<OutboxMessage> stored) {
        return name.isEmpty()
                ? stored
                : stored.stream()
                        .filter(message -> TenantNames.of(message).equals(name))
                        .map(message -> message.toBuilder()
                                .aggregateId(QualifiedId.of(message).plain())
                                .build())
                        .toList();
    }

    OutboxMessage stored(OutboxMessage message) {
        return QualifiedId.qualify(name, message);
    }

    void run(Runnable work) {
        name.ifPresentOrElse(tenant -> admitting(tenant).scope(tenant).run(work), work);
    }

    private Tenancy admitting(String tenant) {
        Tenancy bean = tenancy.orElseThrow(() -> new IllegalStateException(
                "The application has no bean of the type org.eeoutbox.spi.Tenants, so nothing can run as a tenant."
                        + " Add one, or name it in @OutboxTest(beans = ...)."));
        try {
            bean.admit(tenant);
        } catch (TenantException e) {
            throw new IllegalArgumentException(
                    "The application's Tenants bean does not accept " + TenantException.quote(tenant)
                            + ". Add the tenant before the test runs as it.",
                    e);
        }
        return bean;
    }
}
