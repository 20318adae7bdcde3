package eeoutbox.mutate;

import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import org.jspecify.annotations.Nullable;
import org.pitest.reloc.asm.ClassReader;
import org.pitest.reloc.asm.ClassWriter;
import org.pitest.reloc.asm.Opcodes;
import org.pitest.reloc.asm.Type;
import org.pitest.reloc.asm.tree.ClassNode;
import org.pitest.reloc.asm.tree.MethodInsnNode;
import org.pitest.reloc.asm.tree.MethodNode;

/** Ends the waits of a test that is over its limit. Awaitility ignores interrupts, which would cost the warm JVM. */
public final class AwaitilityInterrupts implements ClassFileTransformer {

    static volatile @Nullable Thread overdue;

    /** Called by Awaitility between two polls. */
    public static void check() throws InterruptedException {
        if (Thread.currentThread().equals(overdue)) {
            overdue = null; // The test's cleanup may wait again.
            Thread.interrupted();
            throw new InterruptedException("The test is over the limit of bin/mutate");
        }
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader, @Nullable String name, Class<?> old, ProtectionDomain domain, byte[] bytes) {
        if (!"org/awaitility/core/Uninterruptibles".equals(name) || !LineProbes.visibleFrom(loader)) {
            return null;
        }
        ClassNode type = new ClassNode();
        new ClassReader(bytes).accept(type, 0);
        String owner = Type.getInternalName(AwaitilityInterrupts.class);
        for (MethodNode method : type.methods) {
            if (method.name.equals("sleepUninterruptibly")) {
                method.instructions.insert(new MethodInsnNode(Opcodes.INVOKESTATIC, owner, "check", "()V"));
            }
        }
        ClassWriter writer = new ClassWriter(0);
        type.accept(writer);
        return writer.toByteArray();
    }
}
