package org.eeoutbox.cli;

import static java.util.Objects.requireNonNullElse;
import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_32BE;
import static org.apache.commons.io.ByteOrderMark.UTF_32LE;
import static org.apache.commons.io.ByteOrderMark.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.input.BOMInputStream;
import org.eeoutbox.OutboxOperationException;
import org.jspecify.annotations.NullMarked;

/** Decodes text in the encoding that its byte order mark names. Text without a mark is UTF-8. */
@NullMarked
final class TextFile {

    /** Follows the name of a file that cannot be decoded. */
    static final String UNDECODABLE = " is neither UTF-8 nor UTF-16 with a byte order mark. Save it as UTF-8";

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
        } catch (CharacterCodingException e) {
            throw new OutboxOperationException(option + " " + file + UNDECODABLE);
        }
    }

    /** Fails for malformed bytes, and for NUL characters: UTF-16 without a mark would pass for UTF-8 with those. */
    static String decode(byte[] bytes) throws IOException {
        BOMInputStream in = BOMInputStream.builder()
                .setByteArray(bytes)
                .setByteOrderMarks(UTF_8, UTF_16LE, UTF_16BE, UTF_32LE, UTF_32BE)
                .get();
        Charset charset = Charset.forName(requireNonNullElse(in.getBOMCharsetName(), "UTF-8"));
        String text =
                charset.newDecoder().decode(ByteBuffer.wrap(in.readAllBytes())).toString();
        if (text.indexOf('\0') >= 0) {
            throw new CharacterCodingException();
        }
        return text;
    }
}
