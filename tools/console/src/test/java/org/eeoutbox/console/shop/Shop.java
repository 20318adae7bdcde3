package org.eeoutbox.console.shop;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** Claims every path, so the console's must take precedence. */
@ApplicationPath("/")
public class Shop extends Application {}
