package shop;

import java.math.BigDecimal;

/** On the queue, it is a text such as {@code 42|19.99}. */
public record OrderPlaced(String orderId, BigDecimal total) {
    static OrderPlaced parse(String text) {
        String[] fields = text.split("\\|", 2);
        return new OrderPlaced(fields[0], new BigDecimal(fields[1]));
    }

    String toText() {
        return orderId + "|" + total;
    }
}
