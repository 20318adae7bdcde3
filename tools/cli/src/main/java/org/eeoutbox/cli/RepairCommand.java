package org.eeoutbox.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Repair;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Puts other content into an event. */
@Command(
        name = "repair",
        description = {
            "Replace an event's payload or headers. Needs --yes.",
            "The old content is lost: save it with 'show --payload-file'. Afterwards, retry a failed"
                    + " event; a pending one is published at once."
        })
final class RepairCommand extends ChangeCommand {

    private static final int MAX_MIB = 256;

    @Parameters(paramLabel = "ID", description = "Event ID.")
    private String event;

    @Mixin
    private ConsumerOption consumer;

    @ArgGroup
    private Payload payload = new Payload();

    @ArgGroup
    private Headers headers = new Headers();

    @Option(names = "--content-type", paramLabel = "TYPE", description = "Content type of the new payload.")
    private String contentType;

    @Option(
            names = "--raw",
            description = "Do not convert or validate the payload. An encrypted event's payload is still encrypted.")
    private boolean raw;

    @Option(
            names = "--if-unchanged",
            paramLabel = "FINGERPRINT",
            description = "Repair nothing if the content has changed since 'show --payload-file' printed this value.")
    private String fingerprint;

    @Mixin
    private KeyOptions keys;

    static final class Payload {

        @Option(
                names = "--payload-file",
                paramLabel = "FILE",
                description = "New payload, at most 256 MiB; - for standard input.")
        private Path file;

        @Option(names = "--tombstone", description = "Remove the payload.")
        private boolean tombstone;
    }

    static final class Headers {

        @Option(
                names = "--set-header",
                paramLabel = "NAME=VALUE",
                description = "Add or change one header, and keep the others. An empty value removes it. Repeatable.")
        private Map<String, String> changed;

        @Option(
                names = "--header",
                paramLabel = "NAME=VALUE",
                description = "Replace all headers. Repeat it for each header. A parked event keeps its other ce.* and"
                        + " outbox.* headers; an empty value removes one. An event keeps its tenant.")
        private Map<String, String> named;

        @Option(names = "--no-headers", description = "Remove all headers.")
        private boolean none;
    }

    @Override
    boolean needsYes() {
        return true;
    }

    @Override
    void check() {
        super.check();
        ConsumerOption.check(event, consumer.name());
        boolean payloadGiven = payload.file != null || payload.tombstone;
        boolean headersGiven = headers.changed != null || headers.named != null || headers.none;
        if (!payloadGiven && !headersGiven) {
            throw bad("nothing to repair; add --payload-file, --tombstone, --set-header, --header or --no-headers");
        }
        if (payload.file != null && !payload.file.toString().equals("-")) {
            if (!Files.isReadable(payload.file)) {
                throw bad("--payload-file " + payload.file + " is missing or unreadable");
            }
            // A pipe has no length, and is checked while it is read.
            checkSize(payload.file.toFile().length());
        }
        if (contentType != null && !payloadGiven) {
            throw bad("--content-type needs a new payload: add --payload-file or --tombstone");
        }
    }

    @Override
    int change(OutboxOperations operations, Intent intent, Report report) {
        UUID id = ConsumerOption.rowToChange(finder(operations), event, consumer.name());
        try {
            Repair repair = repair(operations, id);
            repair = fingerprint == null ? repair : repair.ifUnchanged(fingerprint);
            return report(report, List.of(operations.repair(id, repair, intent)));
        } catch (OutOfMemoryError e) {
            throw bad("the payload may have up to " + MAX_MIB + " MiB, and needs several times its size in memory: "
                    + Outboxctl.heapAdvice());
        }
    }

    private void checkSize(long bytes) {
        if (bytes > MAX_MIB << 20) {
            throw bad("the payload is larger than " + MAX_MIB + " MiB; send a reference to the data");
        }
    }

    private Repair repair(OutboxOperations operations, UUID id) {
        Map<String, String> all = headers.none ? Map.of() : headers.named;
        Map<String, String> changes = headers.changed == null ? Map.of() : headers.changed;
        if (payload.file == null && !payload.tombstone) {
            return all == null ? Repair.headerChanges(changes) : Repair.headers(all);
        }
        Repair repair = payload.tombstone ? Repair.tombstone() : Repair.payload(converted(operations, id));
        repair = contentType == null ? repair : repair.withContentType(contentType);
        return all == null ? repair.withHeaderChanges(changes) : repair.withHeaders(all);
    }

    /** For an unknown event the repair itself reports and audits the failure. */
    private byte[] converted(OutboxOperations operations, UUID id) {
        byte[] file = read();
        return operations
                .content(id)
                .map(stored ->
                        new RepairPayload(stored, contentType, raw, () -> keys.protector(environment())).from(file))
                .orElse(file);
    }

    private byte[] read() {
        try (InputStream in = payload.file.toString().equals("-") ? System.in : Files.newInputStream(payload.file)) {
            byte[] read = in.readNBytes((MAX_MIB << 20) + 1);
            checkSize(read.length);
            if (read.length == 0) {
                throw bad(
                        "the new payload is empty; check the command that wrote it, or remove the payload with --tombstone");
            }
            return read;
        } catch (IOException e) {
            throw bad("cannot read the payload: " + e.getMessage());
        }
    }
}
