package org.eeoutbox.testing.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.Set;
import java.util.TreeSet;

/** Reads the members that a class file uses. The format is in chapter 4 of the JVM specification. */
final class ClassReferences {
    private static final int UTF8 = 1;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int CLASS = 7;
    private static final int STRING = 8;
    private static final int FIELD = 9;
    private static final int INTERFACE_METHOD = 11;
    private static final int METHOD_HANDLE = 15;
    private static final int METHOD_TYPE = 16;
    private static final int GETSTATIC = 0xb2;
    private static final int INVOKEINTERFACE = 0xb9;

    private final ByteBuffer file;
    private final int[] offsets;
    private final Set<String> found = new TreeSet<>();

    private ClassReferences(ByteBuffer file) {
        this.file = file.position(8);
        this.offsets = new int[file.getChar()];
    }

    /** Lists members as {@code java/lang/String.length()I}. No server runs {@code main}, so its calls are left out. */
    static Set<String> in(String classFile) {
        return classFile.isEmpty()
                ? Set.of()
                : new ClassReferences(ByteBuffer.wrap(classFile.getBytes(ISO_8859_1))).read();
    }

    private Set<String> read() {
        locateConstants();
        for (int index = 1; index < offsets.length; index++) {
            if (tag(index) == METHOD_HANDLE) {
                addMember(operand(index, 1));
            }
        }
        skip(6); // Flags, class and superclass
        skip(2 * file.getChar()); // Interfaces
        readMembers(); // Fields
        readMembers(); // Methods
        return found;
    }

    private void locateConstants() {
        int index = 1;
        while (index < offsets.length) {
            offsets[index] = file.position();
            int tag = file.get();
            skip(
                    switch (tag) {
                        case UTF8 -> file.getChar();
                        case CLASS, STRING, METHOD_TYPE -> 2;
                        case METHOD_HANDLE -> 3;
                        case LONG, DOUBLE -> 8;
                        default -> 4;
                    });
            index += tag == LONG || tag == DOUBLE ? 2 : 1;
        }
    }

    private void readMembers() {
        for (int members = file.getChar(); members > 0; members--) {
            skip(2);
            String signature = text(file.getChar()) + text(file.getChar());
            for (int attributes = file.getChar(); attributes > 0; attributes--) {
                String name = text(file.getChar());
                int length = file.getInt();
                if (name.equals("Code") && !signature.equals("main([Ljava/lang/String;)V")) {
                    readCode(file.position() + 8, file.getInt(file.position() + 4));
                }
                skip(length);
            }
        }
    }

    /** An operand that looks like an opcode can only add a member that the class uses elsewhere. */
    private void readCode(int start, int length) {
        for (int at = start; at < start + length - 2; at++) {
            int opcode = Byte.toUnsignedInt(file.get(at));
            if (opcode >= GETSTATIC && opcode <= INVOKEINTERFACE) {
                addMember(file.getChar(at + 1));
            }
        }
    }

    private void addMember(int index) {
        if (tag(index) >= FIELD && tag(index) <= INTERFACE_METHOD) {
            int owner = operand(index, 0);
            int nameAndType = operand(index, 2);
            found.add(text(operand(owner, 0)) + '.' + text(operand(nameAndType, 0)) + text(operand(nameAndType, 2)));
        }
    }

    private int tag(int index) {
        return index < offsets.length && offsets[index] > 0 ? file.get(offsets[index]) : 0;
    }

    private int operand(int index, int offset) {
        return file.getChar(offsets[index] + 1 + offset);
    }

    private String text(int index) {
        byte[] bytes = new byte[operand(index, 0)];
        file.get(offsets[index] + 3, bytes);
        return new String(bytes, ISO_8859_1);
    }

    private void skip(int bytes) {
        file.position(file.position() + bytes);
    }
}
