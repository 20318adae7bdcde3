package org.eeoutbox.testing.junit;

import jakarta.json.JsonException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.eeoutbox.internal.log.Log;

/** Compares an application with its contract file, or rewrites the file. */
record ContractCheck(Path path, ApplicationContract application, List<Object> samples) {

    /** Not below {@code outbox.}, where the deployment would report it as an unknown setting. */
    static final String UPDATE = "updateOutboxContract";

    private static final String SWITCH = "run this test with -D" + UPDATE;
    private static final System.Logger LOG = Log.named("org.eeoutbox.testing");
    private static final Contract NONE =
            new Contract(Contract.REVISION, List.of(), List.of(), Map.of(), Map.of(), Map.of());

    void run() {
        String value = System.getProperty(UPDATE, "false").strip();
        if (!value.matches("(?i)|true|false|incompatible")) {
            throw new IllegalArgumentException(
                    "-D" + UPDATE + " is '" + value + "'. Write true, false or incompatible.");
        }
        // No update can accept these, since new events would fail too.
        Set<String> unreadable = application.unreadableClasses();
        if (!unreadable.isEmpty()) {
            throw new AssertionError(String.join("\n", unreadable));
        }
        if (value.equalsIgnoreCase("false")) {
            compare();
        } else {
            rewrite(value.equalsIgnoreCase("incompatible"));
        }
        Set<String> unset = UnsetFields.of(samples);
        if (!unset.isEmpty()) {
            LOG.log(
                    Level.WARNING,
                    "OUTBOX-356 The contract does not cover {0}: null or empty in every sample. Give each a value.",
                    String.join(", ", unset));
        }
    }

    private void compare() {
        if (!Files.exists(path)) {
            throw new AssertionError("The contract " + path.toAbsolutePath() + " does not exist. To create it, "
                    + SWITCH + ", and commit the file.");
        }
        ContractChanges changes = new ContractChanges(recorded(), application);
        requireCompatible(changes);
        if (changes.hasAdditions()) {
            LOG.log(
                    Level.WARNING,
                    "OUTBOX-355 The application is compatible with {0}, but has additions that the file does not"
                            + " protect yet. To record them, {1}.",
                    path,
                    SWITCH);
        }
    }

    private void requireCompatible(ContractChanges changes) {
        if (!changes.problems().isEmpty()) {
            throw new AssertionError("The application breaks its contract, " + path + ":\n"
                    + changes.problems().stream()
                            .map(problem -> "- " + problem + "\n")
                            .collect(Collectors.joining())
                    + "If no stored or in-flight event is affected, "
                    + (changes.encryptionLosses().isEmpty() ? "" : "and no secret is exposed, ") + SWITCH
                    + "=incompatible to accept the change.");
        }
    }

    private void rewrite(boolean acceptsBreaks) {
        ContractChanges changes = new ContractChanges(Files.exists(path) ? recorded() : NONE, application);
        if (!acceptsBreaks) {
            requireCompatible(changes);
        }
        new ContractFile(path).write(changes.updated());
        changes.problems()
                .forEach(problem -> LOG.log(Level.WARNING, "OUTBOX-357 Accepted an incompatible change: {0}", problem));
    }

    /** A rewrite does not replace a damaged file either, which may have the only samples of earlier versions. */
    private Contract recorded() {
        try {
            ContractFile file = new ContractFile(path);
            String ambiguities = String.join(" ", ContractSyntax.ambiguities(file.content()));
            if (!ambiguities.isEmpty()) {
                throw new JsonException(ambiguities);
            }
            return file.read();
        } catch (JsonException e) {
            throw new AssertionError(
                    path + " is not a valid contract. Restore it from version control, or delete it and " + SWITCH
                            + ". Cause: " + e.getMessage(),
                    e);
        }
    }
}
