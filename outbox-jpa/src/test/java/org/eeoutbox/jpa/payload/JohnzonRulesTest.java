package org.eeoutbox.jpa.payload;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.bind.adapter.JsonbAdapter;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.json.bind.annotation.JsonbVisibility;
import jakarta.json.bind.config.PropertyVisibilityStrategy;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules alone. {@code JohnzonTest} runs Johnzon itself, in class loaders of its own. */
class JohnzonRulesTest {

    public record Plain(String item) {}

    public record OnlyRenamed(@JsonbProperty("article") String item) {}

    public record NamedGetter(String item) {
        @JsonbProperty("item")
        public String getItem() {
            return item;
        }
    }

    public record OneOfTwo(String item, int count) {
        @JsonbProperty("item")
        public String getItem() {
            return item;
        }
    }

    public record WithParameter(String item) {
        @JsonbProperty("item")
        public String prefixed(String prefix) {
            return prefix + item;
        }
    }

    public record Omitted(@JsonbTransient String item) {}

    @JsonbTypeAdapter(AsText.class)
    public record Adapted(String item) {}

    public static class AsText implements JsonbAdapter<Adapted, String> {
        @Override
        public String adaptToJson(Adapted adapted) {
            return adapted.item();
        }

        @Override
        public Adapted adaptFromJson(String item) {
            return new Adapted(item);
        }
    }

    public static class Basket {
        public List<Plain> lines = List.of();
        int hidden;
    }

    @JsonbVisibility(PackageFields.class)
    public static class Shown {
        int shown;
        protected int hidden;
    }

    static class PackageFields implements PropertyVisibilityStrategy {
        @Override
        public boolean isVisible(Field field) {
            return field.getModifiers() == 0;
        }

        @Override
        public boolean isVisible(Method method) {
            return false;
        }
    }

    static class PublicMembers implements PropertyVisibilityStrategy {
        @Override
        public boolean isVisible(Field field) {
            return Modifier.isPublic(field.getModifiers());
        }

        @Override
        public boolean isVisible(Method method) {
            return Modifier.isPublic(method.getModifiers());
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Plain.class, OnlyRenamed.class, OneOfTwo.class, WithParameter.class})
    void aComponentWithoutAGetterOfItsNameIsLost(Class<?> type) {
        assertThat(JohnzonRules.losesComponents(type)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(classes = {NamedGetter.class, Omitted.class, Adapted.class, Basket.class})
    void otherClassesLoseNothing(Class<?> type) {
        assertThat(JohnzonRules.losesComponents(type)).isFalse();
    }

    @Test
    void aLostRecordIsFoundAmongTheParts() {
        assertThat(JohnzonRules.lostRecordIn(Basket.class)).contains(Plain.class);
        assertThat(JohnzonRules.lostRecordIn(NamedGetter.class)).isEmpty();
    }

    @Test
    void jsonbsOwnAnnotationsDoNotNeedJohnzon() {
        assertThat(JohnzonRules.needsJohnzon(NamedGetter.class)).isFalse();
    }

    @Test
    void aClassesOwnVisibilityAddsFields() throws ReflectiveOperationException {
        PropertyVisibilityStrategy visibility = new JohnzonRules.WithAnnotatedFields(new PublicMembers());

        assertThat(visibility.isVisible(Basket.class.getDeclaredField("lines"))).isTrue();
        assertThat(visibility.isVisible(Basket.class.getDeclaredField("hidden")))
                .isFalse();
        assertThat(visibility.isVisible(Shown.class.getDeclaredField("shown"))).isTrue();
        assertThat(visibility.isVisible(Shown.class.getDeclaredField("hidden"))).isFalse();
        assertThat(visibility.isVisible(Object.class.getDeclaredMethod("toString")))
                .isTrue();
        assertThat(visibility.isVisible(Object.class.getDeclaredMethod("clone")))
                .isFalse();
    }
}
