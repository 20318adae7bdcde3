package org.eeoutbox.examples.tenants;

import org.eclipse.persistence.sessions.SessionEvent;
import org.eclipse.persistence.sessions.SessionEventAdapter;

public class TenantListener extends SessionEventAdapter {
    @Override
    public void postAcquireClientSession(SessionEvent event) {
        TenantContext.get().ifPresent(tenant -> event.getSession().setProperty("eclipselink.tenant-id", tenant));
    }
}
