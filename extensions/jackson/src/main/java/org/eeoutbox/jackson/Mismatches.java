package org.eeoutbox.jackson;

import com.fasterxml.jackson.core.exc.InputCoercionException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.PropertyBindingException;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.eeoutbox.internal.payload.ValueMismatchException;

/** Finds the property whose value Jackson could not read. */
final class Mismatches {

    private Mismatches() {}

    /** Throws {@link ValueMismatchException} if a value is the cause of the failure, and otherwise returns. */
    static void raise(IOException failure, ObjectMapper mapper) {
        if (!(failure instanceof JsonMappingException mapping) || !isMismatch(mapping)) {
            return;
        }
        List<JsonMappingException.Reference> path = mapping.getPath();
        for (int i = path.size() - 1; i >= 0; i--) {
            Object from = path.get(i).getFrom();
            String name = path.get(i).getFieldName();
            if (from == null || name == null || from instanceof Map) {
                continue;
            }
            Class<?> owner = from instanceof Class<?> type ? type : from.getClass();
            // A path also has the keys of maps, which are the payload's content. Only a declared name may be quoted.
            for (BeanPropertyDefinition property : mapper.getDeserializationConfig()
                    .introspect(mapper.constructType(owner))
                    .findProperties()) {
                if (property.getName().equals(name)) {
                    throw new ValueMismatchException(owner, name, expected(mapping, property.getPrimaryType()));
                }
            }
        }
    }

    private static boolean isMismatch(JsonMappingException failure) {
        return failure instanceof MismatchedInputException
                ? !(failure instanceof PropertyBindingException)
                : failure.getCause() instanceof InputCoercionException;
    }

    private static Class<?> expected(JsonMappingException failure, JavaType declared) {
        if (failure instanceof MismatchedInputException mismatch && mismatch.getTargetType() != null) {
            return mismatch.getTargetType();
        }
        return declared.getContentType() == null
                ? declared.getRawClass()
                : expected(failure, declared.getContentType());
    }
}
