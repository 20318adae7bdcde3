package org.eeoutbox.testing.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.toCollection;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads the members that a class file uses. */
final class ClassReferences {
    private ClassReferences() {}

    /** Lists members as {@code java/lang/String.length()I}. No server runs {@code main}, so its calls are left out. */
    static Set<String> in(String classFile) {
        if (classFile.isEmpty()) {
            return new TreeSet<>();
        }
        return ClassFile.of().parse(classFile.getBytes(ISO_8859_1)).methods().stream()
                .filter(method -> !isMain(method))
                .flatMap(method -> method.code().stream())
                .flatMap(CodeModel::elementStream)
                .flatMap(ClassReferences::usedBy)
                .map(member -> member.owner().asInternalName()
                        + '.'
                        + member.name().stringValue()
                        + member.type().stringValue())
                .collect(toCollection(TreeSet::new));
    }

    private static boolean isMain(MethodModel method) {
        return method.methodName().equalsString("main") && method.methodType().equalsString("([Ljava/lang/String;)V");
    }

    private static Stream<MemberRefEntry> usedBy(CodeElement element) {
        return switch (element) {
            case FieldInstruction access -> Stream.of(access.field());
            case InvokeInstruction call -> Stream.of(call.method());
            // The target of a method reference is among the arguments.
            case InvokeDynamicInstruction call ->
                call.invokedynamic().bootstrap().arguments().stream()
                        .flatMap(each -> each instanceof MethodHandleEntry target
                                ? Stream.of(target.reference())
                                : Stream.empty());
            default -> Stream.empty();
        };
    }
}
