package org.eeoutbox.bench.kit;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The content of every benchmark event. Components are in alphabetical order, as JSON-B writes them.
 *
 * @param currency ISO 4217 code
 * @param customer who ordered
 * @param lines what was ordered
 * @param placedAt ISO 8601 time
 * @param shipTo the delivery address
 * @param total the sum of the lines
 */
@NullMarked
public record Order(
        String currency, Customer customer, List<Line> lines, String placedAt, Address shipTo, BigDecimal total) {

    /**
     * Who ordered.
     *
     * @param email their address
     * @param id a UUID
     * @param name their full name
     */
    public record Customer(String email, String id, String name) {}

    /**
     * One product of an order.
     *
     * @param description the product's name
     * @param productId a UUID
     * @param quantity how many
     * @param unitPrice the price of one
     */
    public record Line(String description, String productId, int quantity, BigDecimal unitPrice) {}

    /**
     * A postal address.
     *
     * @param city the city
     * @param country ISO 3166 code
     * @param postcode the postcode
     * @param street the street and number
     */
    public record Address(String city, String country, String postcode, String street) {}
}
