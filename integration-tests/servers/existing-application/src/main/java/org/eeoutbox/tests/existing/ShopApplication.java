package org.eeoutbox.tests.existing;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** Activates REST. */
@ApplicationPath("api")
public class ShopApplication extends Application {}
