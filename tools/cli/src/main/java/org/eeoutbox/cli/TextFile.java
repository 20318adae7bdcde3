package org.eeoutbox.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.eeoutbox.OutboxOperationException;
import org.jspecify.annotations.NullMarked;

/** Decodes text as editors and shells save it: UTF-8, UTF-16 or UTF-32, with or without a byte order mark. */
@NullMarked
final class TextFile {

    private static final int MAX_SECRET_MIB = 1;

    private TextFile() {}

    /** Reads a password or keys from the file that an option names, which may be a pipe. */
    static String readSecret(String option, Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes((MAX_SECRET_MIB << 20) + 1);
            if (bytes.length > MAX_SECRET_MIB << 20) {
                throw new OutboxOperationException(
                        option + " " + file + " is larger than " + MAX_SECRET_MIB + " MiB; check its name");
            }
            return decode(bytes);
        }
    }

    static String decode(byte[] bytes) throws CharacterCodingException {
        String text = charset(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /** Without a mark, the zero bytes of an ASCII first character show the encoding (RFC 4627, section 3). */
    private static Charset charset(byte[] bytes) {
        String start = HexFormat.of().formatHex(bytes, 0, Math.min(4, bytes.length));
        if (start.startsWith("0000")) {
            return Charset.forName("UTF-32BE");
        } else if (start.matches("(fffe|..00)0000")) {
            return Charset.forName("UTF-32LE");
        } else if (start.matches("(feff|00..).*")) {
            return StandardCharsets.UTF_16BE;
        }
        return start.matches("(fffe|..00).*") ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8;
    }
}
