package org.eeoutbox.tests.enterprise;

import jakarta.ejb.Singleton;
import jakarta.jms.JMSDestinationDefinition;

/** A queue that the application itself defines. */
@Singleton
@JMSDestinationDefinition(
        name = "java:app/jms/defined",
        interfaceName = "jakarta.jms.Queue",
        destinationName = "defined")
public class DefinedQueue {}
