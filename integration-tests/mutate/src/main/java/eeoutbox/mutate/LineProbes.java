package eeoutbox.mutate;

import java.io.Serializable;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.pitest.reloc.asm.ClassReader;
import org.pitest.reloc.asm.ClassWriter;
import org.pitest.reloc.asm.Opcodes;
import org.pitest.reloc.asm.Type;
import org.pitest.reloc.asm.tree.AbstractInsnNode;
import org.pitest.reloc.asm.tree.ClassNode;
import org.pitest.reloc.asm.tree.FieldInsnNode;
import org.pitest.reloc.asm.tree.FrameNode;
import org.pitest.reloc.asm.tree.InsnList;
import org.pitest.reloc.asm.tree.InsnNode;
import org.pitest.reloc.asm.tree.LdcInsnNode;
import org.pitest.reloc.asm.tree.LineNumberNode;
import org.pitest.reloc.asm.tree.MethodNode;

/** Makes a class report the lines that it executes. It adds no members, so reflection and redefinition still work. */
public final class LineProbes {

    /** Written by instrumented code, at the index of each probe that it passes. */
    @SuppressWarnings("MutablePublicArray")
    public static final boolean[] HITS = new boolean[1 << 18];

    /** A line of a method; {@code file} is relative to the source root, as in {@code org/eeoutbox/Outbox.java}. */
    record ProbedLine(String file, String method, int number) implements Serializable {}

    private LineProbes() {}

    /** Adds a probe to each line for which {@code probes} gives an index that is not negative. */
    static byte[] instrument(byte[] bytes, ToIntFunction<ProbedLine> probes) {
        ClassNode type = new ClassNode();
        new ClassReader(bytes).accept(type, 0);
        String file = type.name.substring(0, type.name.lastIndexOf('/') + 1) + type.sourceFile;
        for (MethodNode method : type.methods) {
            int probe = -1;
            boolean due = false;
            for (AbstractInsnNode node : method.instructions.toArray()) {
                if (node instanceof LineNumberNode line) {
                    probe = probes.applyAsInt(new ProbedLine(file, method.name, line.line));
                    due = true;
                } else if (node instanceof FrameNode) {
                    due = true; // A jump can enter the line here.
                } else if (due && probe >= 0 && node.getOpcode() >= 0 && node.getOpcode() != Opcodes.NEW) {
                    // Frames refer to a NEW by its label, so nothing may come between the two.
                    method.instructions.insertBefore(node, hit(probe));
                    due = false;
                }
            }
            method.maxStack += 3;
        }
        ClassWriter writer = new ClassWriter(0);
        type.accept(writer);
        return writer.toByteArray();
    }

    /** Whether instrumented code would work in this loader. */
    static boolean visibleFrom(@Nullable ClassLoader loader) {
        try {
            return Class.forName(LineProbes.class.getName(), false, loader) == LineProbes.class;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    private static InsnList hit(int probe) {
        InsnList code = new InsnList();
        code.add(new FieldInsnNode(Opcodes.GETSTATIC, Type.getInternalName(LineProbes.class), "HITS", "[Z"));
        code.add(new LdcInsnNode(probe));
        code.add(new InsnNode(Opcodes.ICONST_1));
        code.add(new InsnNode(Opcodes.BASTORE));
        return code;
    }
}
