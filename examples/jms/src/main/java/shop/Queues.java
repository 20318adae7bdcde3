package shop;

import jakarta.ejb.Singleton;
import jakarta.jms.JMSDestinationDefinition;

@Singleton
@JMSDestinationDefinition(name = "java:global/jms/orders", interfaceName = "jakarta.jms.Queue", destinationName = "orders")
public class Queues {}
