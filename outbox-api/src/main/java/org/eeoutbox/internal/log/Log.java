package org.eeoutbox.internal.log;

import java.lang.System.Logger.Level;
import java.text.MessageFormat;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A logger that keeps each message on one line, so that text from users and brokers cannot forge log entries. */
public final class Log implements System.Logger {

    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

    private static final Set<Thread> MUTED = ConcurrentHashMap.newKeySet();

    private final System.Logger target;

    private Log(System.Logger target) {
        this.target = target;
    }

    /**
     * Finds a logger.
     *
     * @param name such as {@code org.eeoutbox.relay}
     * @return a view of the platform's logger of that name
     */
    public static System.Logger named(String name) {
        return new Log(System.getLogger(name));
    }

    /**
     * Replaces control characters and line separators.
     *
     * @param text any text
     * @return the text with a question mark for each
     */
    public static String oneLine(String text) {
        return CONTROL.matcher(text).replaceAll("?");
    }

    /**
     * Drops what the current thread logs during some work.
     *
     * @param work something that will be repeated, and would otherwise log its warnings twice
     */
    public static void muted(Runnable work) {
        MUTED.add(Thread.currentThread());
        try {
            work.run();
        } finally {
            MUTED.remove(Thread.currentThread());
        }
    }

    @Override
    public String getName() {
        return target.getName();
    }

    @Override
    public boolean isLoggable(Level level) {
        return target.isLoggable(level) && !MUTED.contains(Thread.currentThread());
    }

    @Override
    public void log(
            Level level, @Nullable ResourceBundle bundle, @Nullable String message, @Nullable Throwable thrown) {
        if (isLoggable(level)) {
            target.log(level, oneLine(String.valueOf(message)), thrown);
        }
    }

    @Override
    public void log(
            Level level, @Nullable ResourceBundle bundle, @Nullable String format, Object @Nullable ... parameters) {
        if (isLoggable(level)) {
            String text = String.valueOf(format);
            target.log(
                    level,
                    oneLine(
                            parameters == null || parameters.length == 0
                                    ? text
                                    : MessageFormat.format(text, parameters)));
        }
    }
}
