package org.eeoutbox.examples.tenants;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Specializes;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

@Specializes
@ApplicationScoped
public class SecuredTenants extends ShopTenants {
    @PersistenceContext
    EntityManager em;

    @Override
    public void afterBegin(String tenant) {
        em.createNativeQuery("SELECT set_config('app.tenant', ?1, true)")
                .setParameter(1, tenant)
                .getSingleResult();
    }
}
