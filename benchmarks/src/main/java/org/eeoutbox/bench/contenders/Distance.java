package org.eeoutbox.bench.contenders;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.eeoutbox.bench.harness.Spread;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.TypeConversionException;

/**
 * How far the contenders are from PostgreSQL and Kafka. The benchmark's own connections, which fill and observe, are always direct.
 *
 * @param proxied whether the contenders connect through a proxy, which may have no delay
 * @param database the time added to a round trip to PostgreSQL
 */
@NullMarked
public record Distance(boolean proxied, Duration database) {

    public static final Distance NONE = new Distance(false, Duration.ZERO);

    public static final String HELP =
            "Delay PostgreSQL's responses by this time, such as 1ms, and Kafka's by three times it.";

    private static final int QUERIES = 300;

    /** Parses the value of {@code --distance}. */
    public static Distance parse(String text) {
        if (!text.matches("\\d{1,2}(\\.\\d{1,3})?ms")) {
            throw new TypeConversionException("expected a time below 100 ms, such as 1ms or 0.5ms, not '" + text + "'");
        }
        return new Distance(true, Duration.ofNanos(Math.round(1e6 * Double.parseDouble(text.replace("ms", "")))));
    }

    /** The distance as {@code --distance} takes it. */
    public String label() {
        return BigDecimal.valueOf(database.toNanos(), 6).stripTrailingZeros().toPlainString() + "ms";
    }

    /** A broker's ack also waits for its replicas. */
    public Duration broker() {
        return database.multipliedBy(3);
    }

    /** Times a plain query with and without the proxy, and describes the result. Throws if the delay is missing. */
    String check(Database target) throws SQLException {
        try (Connection direct = target.connect();
                Connection distant = target.connectAsContender()) {
            double near = queryMillis(direct);
            double far = queryMillis(distant);
            double delay = database.toNanos() / 1e6;
            String result = String.format(
                    Locale.ROOT,
                    "PostgreSQL %s ms, Kafka %s ms; SELECT 1 takes %.2f ms through the proxy and %.2f ms without it",
                    delay,
                    broker().toNanos() / 1e6,
                    far,
                    near);
            if (far < delay) {
                throw new IllegalStateException("The proxy does not delay the responses: " + result);
            }
            return far - near > 1.25 * delay + 0.25 ? result + ", which is too long: is the machine idle?" : result;
        }
    }

    private static double queryMillis(Connection connection) throws SQLException {
        List<Double> millis = new ArrayList<>();
        try (PreparedStatement query = connection.prepareStatement("SELECT 1")) {
            for (int i = 0; i < QUERIES; i++) {
                long start = System.nanoTime();
                query.execute();
                millis.add((System.nanoTime() - start) / 1e6);
            }
        }
        return Spread.median(millis);
    }
}
