package org.eeoutbox.relay.ejb;

import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import org.jspecify.annotations.NullMarked;

/**
 * The relay's EJB in a WAR. Not for use by applications; public because the container requires it. The jar with the
 * classifier {@code ear} lacks this class: GlassFish and Payara deploy an EJB in an EAR's lib directory in every module.
 */
@NullMarked
@Singleton(name = "RelayTimer")
@Startup
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class WarRelay extends RelayTimer {
    /** For the container. */
    public WarRelay() {}
}
