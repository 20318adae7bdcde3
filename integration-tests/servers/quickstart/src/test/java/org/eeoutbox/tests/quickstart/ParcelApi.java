package org.eeoutbox.tests.quickstart;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** Serves {@link Packing} and {@link Shipping}, whichever a WAR has. */
@ApplicationPath("api")
public class ParcelApi extends Application {}
