package org.eeoutbox.quarkus.internal.deployment;

import org.eeoutbox.quarkus.internal.QuarkusCapture;
import org.jboss.jandex.MethodParameterInfo;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Surrounds an observer method's body with {@code catch (Throwable e) { QuarkusCapture.observerFailed(e, event); throw e; }}. An
 * interceptor would miss a private method, and fail the build for a bean that cannot be subclassed.
 */
@NullMarked
final class ObserverFailureHandler extends ClassVisitor {

    private final MethodParameterInfo event;

    ObserverFailureHandler(ClassVisitor next, MethodParameterInfo event) {
        super(Opcodes.ASM9, next);
        this.event = event;
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
        if (!name.equals(event.method().name())
                || !descriptor.equals(event.method().descriptor())) {
            return next;
        }
        int slot = (access & Opcodes.ACC_STATIC) == 0 ? 1 : 0;
        for (int i = 0; i < event.position(); i++) {
            slot += Type.getArgumentTypes(descriptor)[i].getSize();
        }
        return new Body(next, slot);
    }

    private static final class Body extends MethodVisitor {
        private final Label start = new Label();
        private final int eventSlot;

        Body(MethodVisitor next, int eventSlot) {
            super(Opcodes.ASM9, next);
            this.eventSlot = eventSlot;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            visitLabel(start);
        }

        /** The handler is declared last, so that the method's own take precedence. Quarkus computes the frames and sizes. */
        @Override
        public void visitMaxs(int maxStack, int maxLocals) {
            Label handler = new Label();
            visitTryCatchBlock(start, handler, handler, null);
            visitLabel(handler);
            visitInsn(Opcodes.DUP);
            visitVarInsn(Opcodes.ALOAD, eventSlot);
            visitMethodInsn(
                    Opcodes.INVOKESTATIC,
                    Type.getInternalName(QuarkusCapture.class),
                    "observerFailed",
                    "(Ljava/lang/Throwable;Ljava/lang/Object;)V",
                    false);
            visitInsn(Opcodes.ATHROW);
            super.visitMaxs(maxStack, maxLocals);
        }
    }
}
