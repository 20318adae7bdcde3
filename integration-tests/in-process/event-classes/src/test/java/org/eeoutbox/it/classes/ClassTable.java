package org.eeoutbox.it.classes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;

/** Compiles a text file of classes with Lombok, and without {@code -parameters}. */
final class ClassTable implements AutoCloseable {

    private static final String LOMBOK = "lombok.launch.AnnotationProcessorHider$AnnotationProcessor";
    private static final String HEADER = """
            package shop;
            import com.fasterxml.jackson.annotation.*;
            import com.fasterxml.jackson.databind.PropertyNamingStrategies.*;
            import com.fasterxml.jackson.databind.annotation.*;
            import jakarta.json.bind.adapter.*;
            import jakarta.json.bind.annotation.*;
            import java.math.*;
            import java.time.*;
            import java.util.*;
            import lombok.*;
            import lombok.experimental.Accessors;
            import lombok.extern.jackson.Jacksonized;
            """;

    record Row(String verdict, String json, String source, Class<?> type) {}

    final List<Row> rows = new ArrayList<>();
    private final URLClassLoader loader;

    ClassTable(String resource, Path folder) throws IOException, ClassNotFoundException {
        List<String[]> lines = Files.readAllLines(Path.of("src/test/resources", resource)).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(" \\| ", 3))
                .toList();
        StringBuilder cases = new StringBuilder();
        for (int i = 0; i < lines.size(); i++) {
            String classes = lines.get(i)[2].replaceAll("\\b(class|record|enum|interface) ", "public static $0");
            cases.append("public static class Case%s { %s }%n".formatted(i, classes));
        }
        Path file = Files.writeString(folder.resolve("Cases.java"), HEADER + "public class Cases {" + cases + "}");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-processor", LOMBOK, "-d", folder.toString(), file.toString()))
                .isZero();
        loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, ClassTable.class.getClassLoader());
        for (int i = 0; i < lines.size(); i++) {
            String[] cells = lines.get(i);
            rows.add(new Row(cells[0], cells[1], cells[2], loader.loadClass("shop.Cases$Case" + i + "$E")));
        }
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
