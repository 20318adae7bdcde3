package org.eeoutbox.jpa.operations.erase;

import static org.eeoutbox.jpa.operations.erase.AggregateRows.ERASED;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.jspecify.annotations.Nullable;

/**
 * Replaces an aggregate's id in the text of a row that is not its own. Where tenants share ids, {@code 42} in a tenant's row
 * means that tenant's aggregate, and so does {@code globex/42} in any row. An id from before the application had tenants counts as
 * a tenant's if it begins with that tenant's name and a slash.
 */
final class IdRedaction {

    private static final String NEVER = "(?!)";

    private final Optional<String> tenant;
    private final boolean shared;
    private final boolean numeric;
    private final Pattern inOwnRows;
    private final Pattern inOtherTenantsRows;
    private final Pattern inRowsWithoutTenant;

    /** {@code shared} says whether other tenants may have an aggregate with the same plain id. */
    IdRedaction(QualifiedId id, boolean shared) {
        this.tenant = id.tenant();
        this.shared = shared;
        String plain = id.plain();
        this.numeric = plain.matches("\\d+");
        // A number is no mention within a ticket key such as OPS-17, a date, a time or a version.
        String word = numeric ? "(?<!(?-i:[A-Z]{2})-|\\d[-.:])" + plain + "(?![-.:]\\d)" : Pattern.quote(plain);
        String name = "[\\p{L}\\p{N}_.%-]";
        String qualified = tenant.map(
                        own -> "(?<!" + name + ")(?-i:" + Pattern.quote(QualifiedId.prefix(own)) + ")" + word)
                .orElse(NEVER);
        String ofOthers = "(?<!/|" + name + ")" + name + "++/" + word;
        this.inOwnRows = pattern(qualified, NEVER, word);
        this.inOtherTenantsRows = pattern(qualified, NEVER, NEVER);
        this.inRowsWithoutTenant = pattern(qualified, ofOthers, word);
    }

    /** The only group matches what is kept. */
    private static Pattern pattern(String qualified, String kept, String word) {
        return Pattern.compile(
                Pattern.quote(ERASED) + "|(?<!\\p{Alnum})(?:" + qualified + "|(" + kept + ")|" + word
                        + ")(?!\\p{Alnum})",
                Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
    }

    boolean isNumeric() {
        return numeric;
    }

    /** {@code about} is the stored id of the row's aggregate, if it has one. */
    String apply(String text, @Nullable String about) {
        return patternFor(about)
                .matcher(text)
                .replaceAll(match -> match.group(1) == null ? ERASED : Matcher.quoteReplacement(match.group()));
    }

    private Pattern patternFor(@Nullable String about) {
        if (!shared) {
            return inOwnRows;
        }
        Optional<String> owner =
                Optional.ofNullable(about).flatMap(id -> QualifiedId.parse(id).tenant());
        if (owner.isEmpty()) {
            return inRowsWithoutTenant;
        }
        return owner.equals(tenant) ? inOwnRows : inOtherTenantsRows;
    }
}
