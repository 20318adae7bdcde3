package org.eeoutbox.testing.internal;

import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedMember;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionTarget;
import jakarta.enterprise.inject.spi.ProcessInjectionTarget;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.jboss.weld.injection.ForwardingInjectionTarget;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Injects REST's {@code @Context} into fields and setters: the test's bean of that type, or else a stand-in. */
@NullMarked
class RestContexts implements Extension {

    <T> void wrap(@Observes ProcessInjectionTarget<T> event, BeanManager beans) {
        AnnotatedType<T> type = event.getAnnotatedType();
        List<Member> members = Stream.<AnnotatedMember<?>>concat(
                        type.getFields().stream(),
                        type.getMethods().stream()
                                .filter(method -> method.getParameters().size() == 1))
                .filter(RestContexts::isContext)
                .map(AnnotatedMember::getJavaMember)
                .toList();
        if (members.isEmpty()) {
            return;
        }
        InjectionTarget<T> weld = event.getInjectionTarget();
        event.setInjectionTarget(new ForwardingInjectionTarget<T>() {
            @Override
            protected InjectionTarget<T> delegate() {
                return weld;
            }

            @Override
            public void inject(T instance, CreationalContext<T> context) {
                members.forEach(member -> set(instance, member, beans));
                weld.inject(instance, context);
            }
        });
    }

    /** By name, since an application need not have REST's API. */
    private static boolean isContext(Annotated member) {
        return member.getAnnotations().stream()
                .anyMatch(mark -> mark.annotationType().getName().equals("jakarta.ws.rs.core.Context"));
    }

    private static void set(Object instance, Member member, BeanManager beans) {
        try {
            if (member instanceof Field field) {
                field.setAccessible(true);
                field.set(instance, valueOf(field.getType(), beans));
            } else if (member instanceof Method setter) {
                setter.setAccessible(true);
                setter.invoke(instance, valueOf(setter.getParameterTypes()[0], beans));
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot inject @Context into " + member, e);
        }
    }

    private static @Nullable Object valueOf(Class<?> type, BeanManager beans) {
        Instance<?> supplied = beans.createInstance().select(type);
        if (!supplied.isUnsatisfied()) {
            return supplied.get();
        }
        return type.isInterface() ? ServerBeans.standIn(type) : null;
    }
}
