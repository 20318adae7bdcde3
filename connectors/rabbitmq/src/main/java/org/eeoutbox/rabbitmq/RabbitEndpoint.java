package org.eeoutbox.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.Address;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Where to connect, and as whom. Single attributes override the parts of {@code uri}. */
record RabbitEndpoint(List<Address> addresses, boolean tls, String virtualHost, String username, String password) {

    /** {@code java.net.URI} rejects host lists and underscores, and its exceptions quote the password. */
    private static final Pattern AMQP_URI = Pattern.compile("(?i)amqp(?<tls>s)?://(?!.*amqps?://)"
            + "(?:(?<user>[^:/]*)(?::(?<password>.*))?@)?(?<hosts>[^/?@]+)(?:/(?<vhost>[^?@]+)?)?");

    private static final Pattern ADDRESS = Pattern.compile("([\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(\\d{1,5}))?");

    static RabbitEndpoint of(RabbitAttributes attributes) {
        Matcher uri = AMQP_URI.matcher(attributes.text("uri").orElse("amqp://localhost"));
        attributes.check(
                "uri",
                uri.matches(),
                "one amqp[s]://[user:password@]host[:port][,...][/virtual-host], without a query");
        boolean impliesTls = uri.group("tls") != null || Tls.hasStores(attributes);
        boolean tls = attributes.flag("ssl", impliesTls);
        attributes.check("ssl", tls || !impliesTls, "'true' with an amqps URI, a trust store or a key store");
        return new RabbitEndpoint(
                parseAddresses(attributes, uri.group("hosts"), tls),
                tls,
                attributes.name("virtual-host", decode(attributes, uri.group("vhost"), "/")),
                attributes.text("username").orElse(decode(attributes, uri.group("user"), "guest")),
                attributes.secret("password").orElse(decode(attributes, uri.group("password"), "guest")));
    }

    private static List<Address> parseAddresses(RabbitAttributes attributes, String ofUri, boolean tls) {
        Optional<String> source = Stream.of("addresses", "host")
                .filter(each -> attributes.text(each).isPresent())
                .findFirst();
        int defaultPort = attributes.unsignedShort("port", tls ? 5671 : 5672);
        boolean overridesUri = source.isEmpty() && attributes.text("port").isPresent();
        String rule = "given with each broker as host or host:port, separated by commas";
        List<Address> addresses = new ArrayList<>();
        for (String each : source.flatMap(attributes::text).orElse(ofUri).split(",", -1)) {
            Matcher address = ADDRESS.matcher(each.strip());
            attributes.check(source.orElse("uri"), address.matches(), rule);
            int port = overridesUri || address.group(2) == null ? defaultPort : Integer.parseInt(address.group(2));
            attributes.check(source.orElse("uri"), port >= 1 && port <= 65_535, "given with ports from 1 to 65535");
            addresses.add(new Address(address.group(1), port));
        }
        return List.copyOf(addresses);
    }

    private static String decode(RabbitAttributes attributes, @Nullable String part, String fallback) {
        try {
            return part == null ? fallback : URLDecoder.decode(part.replace("+", "%2B"), UTF_8);
        } catch (IllegalArgumentException e) {
            throw attributes.invalid("uri", "percent-encoded: write a percent sign as %25");
        }
    }

    String hosts() {
        return addresses.stream()
                .map(each -> each.getHost() + ":" + each.getPort())
                .collect(Collectors.joining(","));
    }

    /** Without the credentials. */
    @Override
    public String toString() {
        return "RabbitMQ at " + hosts();
    }
}
