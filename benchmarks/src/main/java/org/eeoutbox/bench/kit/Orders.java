package org.eeoutbox.bench.kit;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Sample orders, the same in every JVM. They are generated once, so that no measurement pays for it. */
@NullMarked
public final class Orders {

    /** A prime, so that successive events of one aggregate differ. */
    static final int COUNT = 251;

    private static final int LINES = 5;
    private static final Instant FIRST_DAY = Instant.parse("2025-01-01T00:00:00Z");
    private static final List<String> GIVEN_NAMES = List.of("Amara", "Jonas", "Mei", "Priya", "Tomasz", "Lucia");
    private static final List<String> SURNAMES = List.of("Okafor", "Lindqvist", "Tanaka", "Moreau", "Novak", "Weber");
    private static final List<String> CITIES = List.of("Hamburg", "Leipzig", "Freiburg", "Bremen", "Augsburg");
    private static final List<String> STREETS = List.of("Lindenallee", "Hafenweg", "Marktplatz", "Am Stadtpark");
    private static final List<String> MATERIALS =
            List.of("Stainless steel", "Oiled walnut", "Recycled glass", "Bamboo");
    private static final List<String> PRODUCTS = List.of("desk lamp", "serving tray", "wall shelf", "coffee grinder");
    private static final List<String> FINISHES = List.of("matte black", "forest green", "natural", "slate grey");
    private static final List<Order> SAMPLES = generate();

    private Orders() {}

    /**
     * One of the samples.
     *
     * @param index any number; the samples repeat
     * @return the same order for the same index
     */
    public static Order sample(int index) {
        return SAMPLES.get(Math.floorMod(index, COUNT));
    }

    private static List<Order> generate() {
        Random random = new Random(1);
        return IntStream.range(0, COUNT).mapToObj(i -> order(random)).toList();
    }

    private static Order order(Random random) {
        String name = pick(random, GIVEN_NAMES) + " " + pick(random, SURNAMES);
        String email = name.toLowerCase(Locale.ROOT).replace(' ', '.') + random.nextInt(100) + "@example.org";
        List<Order.Line> lines =
                Stream.generate(() -> line(random)).limit(LINES).toList();
        return new Order(
                "EUR",
                new Order.Customer(email, id(random), name),
                lines,
                FIRST_DAY.plusSeconds(random.nextInt(30_000_000)).toString(),
                new Order.Address(
                        pick(random, CITIES),
                        "DE",
                        Integer.toString(random.nextInt(10_000, 100_000)),
                        pick(random, STREETS) + " " + random.nextInt(1, 200)),
                lines.stream()
                        .map(line -> line.unitPrice().multiply(BigDecimal.valueOf(line.quantity())))
                        .reduce(BigDecimal.ZERO, BigDecimal::add));
    }

    private static Order.Line line(Random random) {
        return new Order.Line(
                pick(random, MATERIALS) + " " + pick(random, PRODUCTS) + ", " + pick(random, FINISHES),
                id(random),
                random.nextInt(1, 10),
                BigDecimal.valueOf(random.nextInt(199, 25_000), 2));
    }

    private static String id(Random random) {
        return new UUID(random.nextLong(), random.nextLong()).toString();
    }

    private static String pick(Random random, List<String> values) {
        return values.get(random.nextInt(values.size()));
    }
}
