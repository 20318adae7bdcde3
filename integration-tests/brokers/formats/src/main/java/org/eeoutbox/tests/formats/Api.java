package org.eeoutbox.tests.formats;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** Serves {@link Shop}. */
@ApplicationPath("api")
public class Api extends Application {}
