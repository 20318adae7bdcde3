package org.eeoutbox.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.spi.AesGcmProtector;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The application's payload keys. They are never an argument, which other users of the machine could read. */
@NullMarked
final class KeyOptions {

    @Option(
            names = "--keys-file",
            paramLabel = "FILE",
            description = "A file with the value of outbox.payload.keys. Default: the variable OUTBOX_PAYLOAD_KEYS.")
    private @Nullable Path file;

    Optional<AesGcmProtector> protector(Map<String, String> environment) {
        try {
            String keys = file == null
                    ? environment.getOrDefault("OUTBOX_PAYLOAD_KEYS", "")
                    : TextFile.readSecret("--keys-file", file);
            return keys.isBlank()
                    ? Optional.empty()
                    : Optional.of(AesGcmProtector.withKeys(keys.strip()
                            .replaceFirst("(?i)^outbox[._]payload[._]keys\\s*=", "")
                            .replaceAll(",?\\s*\\R", ",")));
        } catch (IOException e) {
            throw new OutboxPayloadException("--keys-file cannot be read: " + e, e);
        } catch (OutboxConfigurationException e) {
            throw new OutboxPayloadException("the keys are invalid: " + e.getMessage(), e);
        }
    }

    static OutboxPayloadException missing() {
        return new OutboxPayloadException("the event is encrypted. Give the application's outbox.payload.keys in"
                + " --keys-file or in the variable OUTBOX_PAYLOAD_KEYS");
    }
}
