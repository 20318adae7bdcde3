package org.eeoutbox.tests.untidy;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** Activates REST. */
@ApplicationPath("api")
public class ShopApplication extends Application {}
