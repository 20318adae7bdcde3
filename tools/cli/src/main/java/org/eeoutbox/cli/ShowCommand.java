package org.eeoutbox.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.payload.BinaryPayloads;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.operations.EventDetails;
import org.eeoutbox.operations.EventView;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.ParkedEvent;
import org.eeoutbox.operations.SearchResult;
import org.eeoutbox.spi.AesGcmProtector;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Tells all about one event. */
@Command(
        name = "show",
        description = "Show an event, its last error, its consumers and what blocks its aggregate.",
        usageHelpAutoWidth = true)
final class ShowCommand extends DatabaseCommand {

    @Parameters(
            paramLabel = "ID",
            arity = "0..1",
            description = "Event ID. That of a received event finds its parked copies.")
    private UUID id;

    @Option(
            names = "--original-id",
            paramLabel = "TEXT",
            description = "Show the parked copy of the event with this CloudEvents ID, which need not be a UUID.")
    private String originalId;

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
        if (decrypt && payloadFile == null) {
            throw bad("--decrypt needs --payload-file, so that clear text stays out of terminals and logs");
        }
        if (payloadFile != null && Files.exists(payloadFile)) {
            throw bad(payloadFile + " already exists; choose another file name");
        }
    }

    @Override
    int run(OutboxOperations operations, Report report) {
        String asked = id == null ? originalId : id.toString();
        List<ParkedEvent> parked = operations.parked(asked);
        Optional<EventDetails> details = Optional.ofNullable(id)
                .flatMap(operations::show)
                .or(() -> parked.stream()
                        .findFirst()
                        .flatMap(copy -> operations.show(copy.event().id())));
        boolean wanted = payload || payloadFile != null;
        Optional<EventContent> content = wanted
                ? details.flatMap(found -> operations.content(found.event().id()))
                : Optional.empty();
        if (details.isEmpty() || wanted && content.isEmpty()) {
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
        UUID shown = details.get().event().id();
        report.details(
                details.get(),
                parked,
                operations.stackTrace(shown),
                view(shown),
                payload ? content.map(found -> printable(found, report)) : Optional.empty());
        if (payloadFile != null && bytes.isEmpty()) {
            tell(
                    "outboxctl: no file written: the event has no payload. To restore that state, use 'repair --tombstone'");
            return Outboxctl.NOT_DONE;
        }
        return 0;
    }

    /** A repair needs this command, so it works even if this larger query fails. */
    private Optional<EventView> view(UUID event) {
        try {
            SearchResult found = inspection().search(event.toString(), Optional.empty());
            found.notes().forEach(note -> tell("outboxctl: " + Texts.lines(note)));
            return found.events().stream().findFirst();
        } catch (OutboxStoreException e) {
            tell("outboxctl: the event's consumers are unknown. " + Texts.lines(String.valueOf(e.getMessage())));
            return Optional.empty();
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
