package org.eeoutbox.testing.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.Set;
import java.util.TreeSet;
import org.eeoutbox.OutboxConfigurationException;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Reads the members that a class file uses. */
final class ClassReferences extends ClassVisitor {
    private static final int VERSION_OFFSET = 4;

    private final Set<String> found = new TreeSet<>();

    private ClassReferences() {
        super(Opcodes.ASM9);
    }

    /** Lists members as {@code java/lang/String.length()I}. No server runs {@code main}, so its calls are left out. */
    static Set<String> in(Class<?> type, String classFile) {
        if (classFile.isEmpty()) {
            return Set.of();
        }
        byte[] bytes = classFile.getBytes(ISO_8859_1);
        // ASM refuses the version of any JDK that is newer than itself, even if the format has not changed.
        ByteBuffer.wrap(bytes).putInt(VERSION_OFFSET, Opcodes.V17);
        ClassReferences references = new ClassReferences();
        try {
            new ClassReader(bytes).accept(references, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new OutboxConfigurationException(
                    "The test kit cannot read the class file of " + type.getName() + " to check which database it"
                            + " migrates. Compile it for an older Java release, or upgrade outbox-testing.",
                    e);
        }
        return references.found;
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
            int access, String name, String descriptor, @Nullable String signature, String @Nullable [] exceptions) {
        return (name + descriptor).equals("main([Ljava/lang/String;)V") ? null : new Instructions();
    }

    private final class Instructions extends MethodVisitor {
        Instructions() {
            super(Opcodes.ASM9);
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            add(owner, name, descriptor);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            add(owner, name, descriptor);
        }

        /** The target of a method reference is among the arguments. */
        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            for (Object argument : arguments) {
                if (argument instanceof Handle target) {
                    add(target.getOwner(), target.getName(), target.getDesc());
                }
            }
        }

        private void add(String owner, String name, String descriptor) {
            found.add(owner + '.' + name + descriptor);
        }
    }
}
