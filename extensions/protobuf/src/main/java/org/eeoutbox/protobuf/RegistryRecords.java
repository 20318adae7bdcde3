package org.eeoutbox.protobuf;

import com.google.protobuf.BytesValue;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import java.util.Arrays;

/**
 * Finds a message's own bytes in a Kafka record. Apicurio's deserializer parses them with a descriptor that has lost proto3's
 * {@code optional}, so its result lacks every such field that was set to zero.
 */
final class RegistryRecords {

    /** The magic byte and the schema's id take at most 9 bytes. Message indexes may follow. */
    private static final int MAX_PREFIX = 32;

    private RegistryRecords() {}

    /**
     * Apicurio's serializer writes the message's name in front of it. Another deserializer's result is encoded again, since it
     * may have decrypted or migrated the record.
     */
    static byte[] body(Message deserialized, byte[] record) {
        // Apicurio's message Ref, with its length in front, is encoded like this without the first tag.
        byte[] tagged = BytesValue.of(
                        StringValue.of(deserialized.getDescriptorForType().getName())
                                .toByteString())
                .toByteArray();
        byte[] name = Arrays.copyOfRange(tagged, 1, tagged.length);
        for (int start = 0; start <= Math.min(MAX_PREFIX, record.length - name.length); start++) {
            if (Arrays.equals(record, start, start + name.length, name, 0, name.length)) {
                byte[] body = Arrays.copyOfRange(record, start + name.length, record.length);
                if (isSourceOf(deserialized, body)) {
                    return body;
                }
            }
        }
        return deserialized.toByteArray();
    }

    private static boolean isSourceOf(Message deserialized, byte[] body) {
        try {
            return deserialized.getParserForType().parsePartialFrom(body).equals(deserialized);
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }
}
