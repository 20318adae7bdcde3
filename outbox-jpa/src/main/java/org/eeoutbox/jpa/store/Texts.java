package org.eeoutbox.jpa.store;

import static java.util.stream.Collectors.toSet;

import java.sql.SQLException;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import org.eeoutbox.jpa.jdbc.Sql;

/** Texts from outside that have to fit into a column. */
public final class Texts {

    private static final char REPLACEMENT = '\uFFFD';

    private Texts() {}

    /**
     * A text of at most so many characters, without those that this database refuses. One that its encoding lacks is written like
     * {@code <U+20AC>}, whose brackets let an erasure still find an id beside it. Needs a transaction.
     */
    public static String storable(Sql sql, String text, int longest) throws SQLException {
        String valid = storable(text, longest, Set.of());
        return new Encoding(lacking(sql, valid)).storable(valid, longest);
    }

    /** The characters that a database lacks among those of some texts, so that it is asked only once for all of them. */
    public record Encoding(Set<Integer> lacking) {

        /** Asks the database about the texts' characters. Needs a transaction. */
        public static Encoding of(Sql sql, Collection<String> texts) throws SQLException {
            return new Encoding(
                    Texts.lacking(sql, Texts.storable(String.join(" ", texts), Integer.MAX_VALUE, Set.of())));
        }

        /** Like {@link Texts#storable(Sql, String, int)}, for one of those texts. */
        public String storable(String text, int longest) {
            String valid = Texts.storable(text, longest, Set.of());
            return lacking.isEmpty() ? valid : Texts.storable(valid, longest, lacking);
        }
    }

    /** The characters of a text that this database cannot store. It is not asked about ASCII. */
    static Set<Integer> lacking(Sql sql, String text) throws SQLException {
        Set<Integer> others = beyondAscii(text);
        return others.isEmpty() ? others : sql.syntax().lacking(sql, others);
    }

    /** The code points of a text that an encoding may lack. */
    public static Set<Integer> beyondAscii(String text) {
        for (int at = 0; at < text.length(); at++) {
            if (text.charAt(at) > 127) {
                return text.codePoints().filter(each -> each > 127).boxed().collect(toSet());
            }
        }
        return Set.of();
    }

    /** Every database refuses U+0000 and halves of surrogate pairs. */
    private static String storable(String text, int longest, Set<Integer> lacking) {
        StringBuilder kept = new StringBuilder(Math.min(text.length(), longest));
        for (int at = 0; at < text.length(); ) {
            int character = text.codePointAt(at);
            int length = Character.charCount(character);
            boolean refused = character == 0 || length == 1 && Character.isSurrogate((char) character);
            String written = lacking.contains(character)
                    ? String.format(Locale.ROOT, "<U+%04X>", character)
                    : Character.toString(refused ? REPLACEMENT : character);
            if (written.length() > longest - kept.length()) {
                break;
            }
            kept.append(written);
            at += length;
        }
        return kept.toString();
    }
}
