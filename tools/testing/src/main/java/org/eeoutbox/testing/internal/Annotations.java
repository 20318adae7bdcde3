package org.eeoutbox.testing.internal;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.junit.platform.commons.support.ReflectionSupport;

/** Lists annotations, including repeated ones and those on type arguments. */
final class Annotations {
    private Annotations() {}

    /** The annotations of a class and its superclasses, and of their fields and methods. */
    static List<Annotation> within(Class<?> type) {
        List<Annotation> found = new ArrayList<>();
        for (Class<?> each = type; each != null && each != Object.class; each = each.getSuperclass()) {
            add(each.getDeclaredAnnotations(), found);
            for (Field field : each.getDeclaredFields()) {
                add(field.getAnnotations(), found);
                addOfArguments(field.getAnnotatedType(), found);
            }
            for (Method method : each.getDeclaredMethods()) {
                found.addAll(of(method));
            }
        }
        return found;
    }

    /** The annotations of a method and of its parameters. */
    static List<Annotation> of(Method method) {
        List<Annotation> found = new ArrayList<>();
        add(method.getAnnotations(), found);
        addOfArguments(method.getAnnotatedReturnType(), found);
        for (var parameter : method.getParameters()) {
            add(parameter.getAnnotations(), found);
            addOfArguments(parameter.getAnnotatedType(), found);
        }
        return found;
    }

    private static void addOfArguments(AnnotatedType type, List<Annotation> found) {
        if (type instanceof AnnotatedParameterizedType generic) {
            for (AnnotatedType argument : generic.getAnnotatedActualTypeArguments()) {
                add(argument.getAnnotations(), found);
                addOfArguments(argument, found);
            }
        }
    }

    private static void add(Annotation[] annotations, List<Annotation> found) {
        for (Annotation annotation : annotations) {
            found.add(annotation);
            for (Method element : annotation.annotationType().getDeclaredMethods()) {
                if (Annotation[].class.isAssignableFrom(element.getReturnType())) {
                    add((Annotation[]) ReflectionSupport.invokeMethod(element, annotation), found);
                } else if (element.getReturnType().isAnnotation()) {
                    add(new Annotation[] {(Annotation) ReflectionSupport.invokeMethod(element, annotation)}, found);
                }
            }
        }
    }
}
