package org.eeoutbox.console;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Consecutive lines of a stack trace, which a page either shows or folds. */
record TracePart(boolean folded, int lines, String text) {

    /** Frames of the JDK, servers, providers, drivers, the outbox and generated proxies. No line of a message begins with a tab. */
    private static final Pattern FOLDED = Pattern.compile("\tat (java|javax|jakarta|jdk|sun|fish\\.payara"
            + "|com\\.(sun|ibm|arjuna|mysql|rabbitmq|zaxxer)"
            + "|io\\.(openliberty|smallrye|undertow|agroal|netty|vertx)"
            + "|org\\.(jboss|wildfly|xnio|glassfish|hibernate|eclipse|apache|postgresql|mariadb|h2)"
            + "|org\\.eeoutbox\\.(relay|jpa|internal|spi|kafka|jms|rabbitmq|smallrye))\\..*"
            + "|\tat .*(\\$Proxy|\\$\\$_Weld|\\$\\$\\$view).*"
            + "|\t\\.\\.\\. \\d+ more");

    /** Splits a stored trace, so that its messages and the application's frames are shown. */
    static List<TracePart> split(String trace) {
        List<String> lines = trace.lines().toList();
        List<TracePart> parts = new ArrayList<>();
        int start = 0;
        for (int end = 1; end <= lines.size(); end++) {
            boolean folded = isFolded(lines.get(end - 1));
            if (end == lines.size() || isFolded(lines.get(end)) != folded) {
                parts.add(new TracePart(folded, end - start, String.join("\n", lines.subList(start, end))));
                start = end;
            }
        }
        return parts;
    }

    private static boolean isFolded(String line) {
        return FOLDED.matcher(line).matches();
    }
}
