package org.eeoutbox.jackson;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.internal.payload.ExposedField;
import org.eeoutbox.internal.payload.GetterNames;

/** Finds the ignored fields that Jackson writes nevertheless, because it takes their getters for other properties or ignores {@code transient}. */
final class ExposedFields {

    private ExposedFields() {}

    static List<ExposedField> of(JavaType type, SerializationConfig config) {
        BeanDescription bean = config.introspect(type);
        List<ExposedField> exposed = new ArrayList<>();
        for (BeanPropertyDefinition property : bean.findProperties()) {
            AnnotatedMethod getter = property.getGetter();
            if (getter == null
                    || (property.hasField() && !property.getField().isTransient())
                    || (property.hasField() && property.isExplicitlyIncluded())
                    || getter.hasAnnotation(JsonProperty.class)) {
                continue;
            }
            for (AnnotatedField field : bean.getClassInfo().fields()) {
                if (field.isTransient()
                        && (field.getName().equals(property.getInternalName())
                                || GetterNames.suggestsField(getter.getAnnotated(), field.getAnnotated()))) {
                    exposed.add(new ExposedField(
                            field.getDeclaringClass(),
                            "Jackson publishes the transient field "
                                    + field.getDeclaringClass().getName() + "." + field.getName() + " as '"
                                    + property.getName() + "', because it has the getter " + getter.getName() + "().",
                            "Mark that getter @JsonIgnore (with Lombok, @Getter(onMethod_ = @JsonIgnore) on the field).",
                            "@JsonProperty"));
                } else if (config.getAnnotationIntrospector().hasIgnoreMarker(field)
                        && GetterNames.suggestsField(getter.getAnnotated(), field.getAnnotated())) {
                    exposed.add(new ExposedField(
                            field.getDeclaringClass(),
                            "Jackson publishes the ignored field "
                                    + field.getDeclaringClass().getName() + "." + field.getName() + " as '"
                                    + property.getName() + "', because it takes " + getter.getName()
                                    + "() for another property.",
                            "Mark that getter @JsonIgnore (with Lombok, @Getter(onMethod_ = @JsonIgnore) on the field).",
                            "@JsonProperty"));
                }
            }
        }
        return exposed;
    }
}
