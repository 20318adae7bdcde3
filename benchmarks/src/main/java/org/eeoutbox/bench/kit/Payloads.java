package org.eeoutbox.bench.kit;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * The payload of every contender, about 1 KB of JSON: {@code {"change":1,"order":{...},"orderId":"order-7"}}. It is
 * what JSON-B writes for the application's events. Consumers recognise an event by {@code change}.
 */
@NullMarked
public final class Payloads {

    private static final String BEFORE_NUMBER = "{\"change\":";
    private static final String BEFORE_ORDER = ",\"order\":";
    private static final String BEFORE_ID = ",\"orderId\":\"";
    private static final String END = "\"}";
    private static final List<String> ORDERS = IntStream.range(0, Orders.COUNT)
            .mapToObj(i -> json(Orders.sample(i)))
            .toList();

    private Payloads() {}

    /**
     * A payload with {@code Orders.sample(number)}.
     *
     * @param aggregate the aggregate's id; it must need no escaping
     * @param number not negative
     * @return ASCII text without apostrophes or backslashes
     */
    public static String json(String aggregate, int number) {
        return BEFORE_NUMBER + number + BEFORE_ORDER + ORDERS.get(number % Orders.COUNT) + BEFORE_ID + aggregate + END;
    }

    /**
     * Reads the number of a payload.
     *
     * @param payload as the broker has it
     * @return its {@code change}
     * @throws IllegalArgumentException if it is not one of these payloads
     */
    public static int number(byte[] payload) {
        String head = new String(payload, 0, Math.min(payload.length, 24), StandardCharsets.US_ASCII);
        int end = head.indexOf(',');
        if (!head.startsWith(BEFORE_NUMBER) || end < 0) {
            throw new IllegalArgumentException("An event without a number: " + head);
        }
        return Integer.parseInt(head, BEFORE_NUMBER.length(), end, 10);
    }

    /**
     * PostgreSQL statements that create the table of samples which {@link #sql} reads.
     *
     * @return SQL to run once per database
     */
    public static String sampleTable() {
        return IntStream.range(0, Orders.COUNT)
                .mapToObj(i -> "(" + i + ", '" + ORDERS.get(i) + "')")
                .collect(Collectors.joining(
                        ", ",
                        "CREATE TABLE sample_order (n integer PRIMARY KEY, body text NOT NULL);"
                                + " INSERT INTO sample_order VALUES ",
                        ""));
    }

    /**
     * A PostgreSQL expression for the payload of event {@code i} of a backlog, counted from 0. Events go to the
     * aggregates in turn and are numbered from 1 within each.
     *
     * @param aggregates how many the backlog has
     * @return an expression of type text
     */
    public static String sql(int aggregates) {
        return "concat('" + BEFORE_NUMBER + "', i / " + aggregates + " + 1, '" + BEFORE_ORDER
                + "', (SELECT body FROM sample_order WHERE n = i % " + Orders.COUNT + "), '"
                + BEFORE_ID + "order-', i % " + aggregates + ", '" + END + "')";
    }

    /**
     * Like {@link #sql}, for outboxes that store the payload inside a JSON string.
     *
     * @param aggregates how many the backlog has
     * @return an expression of type text, with escaped quotation marks
     */
    public static String escapedSql(int aggregates) {
        return "replace(" + sql(aggregates) + ", '\"', '\\\"')";
    }

    private static String json(Order order) {
        Order.Customer customer = order.customer();
        Order.Address address = order.shipTo();
        return """
            {"currency":"%s","customer":{"email":"%s","id":"%s","name":"%s"},"lines":[%s],"placedAt":"%s",\
            "shipTo":{"city":"%s","country":"%s","postcode":"%s","street":"%s"},"total":%s}""".formatted(
                        order.currency(),
                        customer.email(),
                        customer.id(),
                        customer.name(),
                        order.lines().stream().map(Payloads::json).collect(Collectors.joining(",")),
                        order.placedAt(),
                        address.city(),
                        address.country(),
                        address.postcode(),
                        address.street(),
                        order.total());
    }

    private static String json(Order.Line line) {
        return "{\"description\":\"%s\",\"productId\":\"%s\",\"quantity\":%s,\"unitPrice\":%s}"
                .formatted(line.description(), line.productId(), line.quantity(), line.unitPrice());
    }
}
