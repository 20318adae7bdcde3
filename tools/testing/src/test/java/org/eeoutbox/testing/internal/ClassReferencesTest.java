package org.eeoutbox.testing.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import org.eeoutbox.OutboxConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClassReferencesTest {
    private static final int MAJOR_VERSION_LOW_BYTE = 7;
    private static final int FIRST_CONSTANT = 10;

    @ParameterizedTest
    @ValueSource(ints = {17, 25, 99})
    void listsWhatAClassOfAnyJavaReleaseUsesOutsideMain(int release) throws IOException {
        assertThat(references(MAJOR_VERSION_LOW_BYTE, 44 + release))
                .contains(
                        "java/util/Locale.ROOTLjava/util/Locale;",
                        "java/lang/StringBuilder.<init>()V",
                        "java/lang/System.nanoTime()J",
                        "java/lang/System.lineSeparator()Ljava/lang/String;")
                .noneMatch(member -> member.contains("currentTimeMillis"));
    }

    @Test
    void anUnknownFormatFailsWithTheClassAndTheFix() {
        assertThatThrownBy(() -> references(FIRST_CONSTANT, 99))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContainingAll(Sample.class.getName(), "older Java release");
    }

    /** Reads the sample's class file with one byte replaced. */
    private static Set<String> references(int offset, int value) throws IOException {
        try (InputStream in = Sample.class.getResourceAsStream("ClassReferencesTest$Sample.class")) {
            byte[] bytes = in.readAllBytes();
            bytes[offset] = (byte) value;
            return ClassReferences.in(Sample.class, new String(bytes, ISO_8859_1));
        }
    }

    record Sample() {
        public static void main(String[] arguments) {
            System.out.println(System.currentTimeMillis());
        }

        @SuppressWarnings("UnnecessaryStringBuilder") // The test looks for this call.
        List<Supplier<?>> suppliers() {
            return List.of(
                    () -> Locale.ROOT, () -> new StringBuilder().append(System.nanoTime()), System::lineSeparator);
        }
    }
}
