package org.eeoutbox.tests.servers.bank;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

@ApplicationPath("api")
public class Bank extends Application {}
