package shop;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;

@ApplicationScoped
public class OrderSender {
    @Inject
    JMSContext jms;

    @Resource(lookup = "java:global/jms/orders")
    Queue orders;

    public void send(OrderPlaced order) {
        jms.createProducer().send(orders, order.toText());
    }
}
