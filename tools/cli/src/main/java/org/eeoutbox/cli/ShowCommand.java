package org.eeoutbox.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.internal.log.ShellWord;
import org.eeoutbox.internal.operations.Finder;
import org.eeoutbox.internal.payload.BinaryPayloads;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.ParkedEvent;
import org.eeoutbox.spi.AesGcmProtector;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Tells all about one event. */
@Command(name = "show", description = "Show an event, its last error, its consumers and what blocks its aggregate.")
final class ShowCommand extends DatabaseCommand {

    @Parameters(paramLabel = "ID", arity = "0..1", description = "Event ID.")
    private String id;

    @Mixin
    private ConsumerOption consumer;

    @Option(
            names = "--original-id",
            paramLabel = "TEXT",
            description = "Show the parked copy of the event with this CloudEvents ID, which need not be a UUID.")
    private String originalId;

    @Option(
            names = "--details",
            description = "Print whole stack traces, all actions, and how the event is stored. JSON always has them.")
    private boolean details;

    @Option(names = "--payload", description = "Include the payload and headers.")
    private boolean payload;

    @Option(names = "--payload-file", paramLabel = "FILE", description = "Write the payload into a new file.")
    private Path payloadFile;

    @Option(names = "--decrypt", description = "Write an encrypted payload to --payload-file in clear text.")
    private boolean decrypt;

    @Mixin
    private KeyOptions keys;

    @Override
    void check() {
        if ((id == null) == (originalId == null)) {
            throw bad("give either ID or --original-id");
        }
        if (id != null) {
            ConsumerOption.check(id, consumer.name());
        }
        if (decrypt && payloadFile == null) {
            throw bad("--decrypt needs --payload-file, so that clear text stays out of terminals and logs");
        }
        if (payloadFile != null && Files.exists(payloadFile)) {
            throw bad(payloadFile + " already exists; choose another file name");
        }
    }

    @Override
    int run(OutboxOperations operations, Report report) {
        Finder finder = finder(operations);
        String asked = id == null ? originalId : id;
        Optional<UUID> row = id == null && consumer.name().isEmpty()
                ? Optional.empty()
                : Optional.of(ConsumerOption.row(finder, asked, consumer.name()));
        Finder.Found event = finder.event(
                        row,
                        row.map(UUID::toString).orElse(asked),
                        e -> "the event's consumers are unknown. " + e.getMessage())
                .orElse(null);
        boolean wanted = payload || payloadFile != null;
        Optional<EventContent> content = wanted && event != null
                ? operations.content(event.details().event().id())
                : Optional.empty();
        if (event == null || wanted && content.isEmpty()) {
            tell("outboxctl: there is no event " + Texts.lines(asked)
                    + ". 'outboxctl inspect' also finds discarded and received events.");
            return Outboxctl.NOT_DONE;
        }
        Optional<byte[]> bytes = content.flatMap(EventContent::payload);
        if (decrypt && content.orElseThrow().contentType().equals(AesGcmProtector.CONTENT_TYPE)) {
            bytes = bytes.map(keys.protector(environment()).orElseThrow(KeyOptions::missing)::reveal);
        }
        if (payloadFile != null) {
            bytes.ifPresent(this::write);
        }
        event.notes().forEach(note -> tell("outboxctl: " + Texts.lines(note)));
        report.details(event, payload ? content.map(found -> printable(found, report)) : Optional.empty(), details);
        if (bytes.isPresent()) {
            explainEncryption(content.orElseThrow());
            nameOtherPayloads(operations, event, content.orElseThrow());
        }
        if (payloadFile != null && bytes.isPresent()) {
            adviseOnRepair(event.details().event(), content.orElseThrow());
        }
        if (payloadFile != null && bytes.isEmpty()) {
            tell(
                    "outboxctl: no file written: the event has no payload. To restore that state, use 'repair --tombstone'");
            return Outboxctl.NOT_DONE;
        }
        return 0;
    }

    private void adviseOnRepair(EventInfo event, EventContent content) {
        if (event.state() != EventState.PUBLISHED) {
            tell("outboxctl: to keep your repair from undoing another operator's, add --if-unchanged "
                    + content.fingerprint() + " to it.");
        }
    }

    private void explainEncryption(EventContent content) {
        boolean encrypted = content.contentType().equals(AesGcmProtector.CONTENT_TYPE);
        if (encrypted && !decrypt) {
            tell(
                    "outboxctl: the payload is encrypted, so this is ciphertext that you cannot edit. For the clear text, set"
                            + " OUTBOX_PAYLOAD_KEYS to the application's outbox.payload.keys, and use --decrypt with a new --payload-file.");
        } else if (decrypt && !encrypted) {
            tell("outboxctl: the payload is saved as it is stored, since outbox.payload.keys does not encrypt it.");
        }
    }

    /** A second repair that began with the published payload would undo the first. */
    private void nameOtherPayloads(OutboxOperations operations, Finder.Found event, EventContent shown) {
        for (ParkedEvent parked : event.parked()) {
            UUID copy = parked.event().id();
            if (copy.equals(event.details().event().id())) {
                continue;
            }
            EventContent other = operations.content(copy).orElse(shown);
            if (!Arrays.equals(other.payload().orElse(null), shown.payload().orElse(null))) {
                tell(Texts.lines("outboxctl: the consumer '" + parked.consumer()
                        + "' has another payload, as after a repair. For that one, add --consumer "
                        + ShellWord.of(parked.consumer())));
            }
        }
    }

    /** A table would alter a binary payload that happens to be valid UTF-8. JSON escapes it without loss. */
    private static EventContent printable(EventContent content, Report report) {
        return content.payload()
                .filter(bytes -> report instanceof TableReport && BinaryPayloads.isBinary(content.contentType(), bytes))
                .map(bytes -> new EventContent(
                        content.contentType(),
                        ("base64: " + Base64.getEncoder().encodeToString(bytes)).getBytes(StandardCharsets.US_ASCII),
                        content.headers().orElse(null)))
                .orElse(content);
    }

    private void write(byte[] bytes) {
        try {
            if (decrypt
                    && payloadFile.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                Files.createFile(
                        payloadFile,
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            } else {
                Files.createFile(payloadFile);
            }
            Files.write(payloadFile, bytes);
        } catch (IOException e) {
            throw bad("cannot write the payload: " + e);
        }
    }
}
