package org.eeoutbox.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The files of examples/jms, which each method changes as a step of "From a JMS send to the outbox" says. Not thread-safe. */
@NullMarked
public final class JmsExample {

    private final Markdown page = Markdown.page("docs/guide/from-jms.md");
    private final Map<String, String> sources = new TreeMap<>();
    private String unit;
    private String settings = "";

    /** Reads the unchanged example. */
    public JmsExample() throws IOException {
        Path example = Checkout.root().resolve("examples/jms/src/main");
        try (Stream<Path> files = Files.list(example.resolve("java/shop"))) {
            for (Path file : files.toList()) {
                sources.put(String.valueOf(file.getFileName()), Files.readString(file));
            }
        }
        unit = Files.readString(example.resolve("resources/META-INF/persistence.xml"));
    }

    /** The sources of the package {@code shop}, by their files' names. */
    public Map<String, String> sources() {
        return new TreeMap<>(sources);
    }

    /** The text of persistence.xml. */
    public String unit() {
        return unit;
    }

    /** The text of microprofile-config.properties; empty before the first step. */
    public String settings() {
        return settings;
    }

    /** Step 1, without its dependencies and its line for WildFly. */
    public void replaceTheSend() {
        installTheOutbox();
        sources.put("OrderSender.java", code("outbox.append"));
    }

    private void installTheOutbox() {
        unit = unit.replace("<properties>", code("<mapping-file>") + "<properties>");
        settings = code("outbox.channels=orders");
    }

    /** Step 2, with its second consumer. */
    public void makeTheMdbIdempotent() {
        annotateTheMdb();
        sources.put("Mailer.java", code("class Mailer"));
        replace("OrderSender.java", "Outbox outbox;", "Outbox outbox; @Inject Mailer mailer;");
        replace("OrderSender.java", ".build());", ".build());" + code("mailer.request") + ";");
    }

    /** Step 2, without its second consumer. */
    public void annotateTheMdb() {
        replace("Billing.java", "@Override", code("@org.eeoutbox.Idempotent") + "@Override");
    }

    /** Step 3. */
    public void replaceTheMdb() {
        sources.put("Billing.java", code("on(String text)"));
        settings += code("orders-loopback");
    }

    /** The first release towards an event class. */
    public void consumeBothTypes() {
        replace("OrderPlaced.java", "public record", code("@org.eeoutbox.Outboxed") + " public record");
        replace("OrderPlaced.java", "(String orderId", "(" + code("@org.eeoutbox.AggregateId") + " String orderId");
        sources.put("Billing.java", code("onText("));
    }

    /** The second one. */
    public void fireTheClass() {
        sources.put("OrderSender.java", code("placed.fire"));
    }

    /** Makes the example send an {@code ObjectMessage}, and applies the first release of the section about that. */
    public void readObjectsAndJson() {
        replace("OrderPlaced.java", "total) {", "total) implements java.io.Serializable {");
        replace("OrderSender.java", "order.toText()", "order");
        replaceMembers("Billing.java", "@Override", code("JSON.fromJson"));
    }

    /** That section's second release. */
    public void fireInsteadOfSendingObjects() {
        installTheOutbox();
        sources.put("OrderPlaced.java", code("implements Serializable"));
        replaceMembers("OrderSender.java", "@Inject", code("events.fire"));
    }

    /** Step 3, with that section's consumer. */
    public void replaceTheMdbOfObjects() {
        replaceTheMdb();
        replaceMembers("Billing.java", "@Incoming", code("on(OrderPlaced placed)"));
    }

    /** Replaces the rest of a class, from the first occurrence of a text. */
    private void replaceMembers(String file, String from, String members) {
        String source = sources.getOrDefault(file, "");
        sources.put(file, source.substring(0, source.indexOf(from)) + members + "}");
    }

    /** The page's first block or code span that contains a text. */
    public String code(String text) {
        return page.samples().stream()
                .map(Markdown.Sample::text)
                .filter(code -> code.contains(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("The page has no code with " + text));
    }

    private void replace(String file, String old, String replacement) {
        String source = sources.getOrDefault(file, "");
        if (!source.contains(old)) {
            throw new IllegalStateException(file + " lacks " + old);
        }
        sources.put(file, source.replace(old, replacement));
    }
}
