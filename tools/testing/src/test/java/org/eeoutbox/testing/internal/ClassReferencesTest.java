package org.eeoutbox.testing.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ClassReferencesTest {
    @Test
    void listsWhatAClassUsesOutsideMain() throws IOException {
        assertThat(references())
                .contains(
                        "java/util/Locale.ROOTLjava/util/Locale;",
                        "java/lang/StringBuilder.<init>()V",
                        "java/lang/System.nanoTime()J",
                        "java/lang/System.lineSeparator()Ljava/lang/String;")
                .noneMatch(member -> member.contains("currentTimeMillis"));
    }

    private static Set<String> references() throws IOException {
        try (InputStream in = Sample.class.getResourceAsStream("ClassReferencesTest$Sample.class")) {
            return ClassReferences.in(new String(in.readAllBytes(), ISO_8859_1));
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
