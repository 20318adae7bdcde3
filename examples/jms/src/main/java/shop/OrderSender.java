package shop;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;

@ApplicationScoped
public class OrderSender {
    private static final Jsonb JSON = JsonbBuilder.create();

    @Inject
    JMSContext jms;

    @Resource(lookup = "java:global/jms/orders")
    Queue orders;

    public void send(OrderPlaced order) {
        jms.createProducer().send(orders, JSON.toJson(order));
    }
}
