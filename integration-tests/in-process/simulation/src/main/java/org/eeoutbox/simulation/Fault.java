package org.eeoutbox.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A mistake that can be planted in one source file of the product. Its own file has the lines {@code file:}, {@code find:} and
 * {@code replace:}, and comments that begin with {@code #}.
 *
 * @param source the product's file
 * @param faulty the content of that file with the mistake in it
 * @param options those that the simulation needs to find it, each from a line {@code option:}
 */
record Fault(String name, Path source, String faulty, List<String> options) {

    static final String SUFFIX = ".fault";

    /** Throws an {@link IllegalArgumentException} unless the text to find occurs exactly once. */
    static Fault read(Path file, Path repository) throws IOException {
        List<String> lines = Files.readAllLines(file);
        Path source = repository.resolve(field(file, lines, "file:"));
        if (!Files.isRegularFile(source)) {
            throw new IllegalArgumentException(file + ": " + source + " does not exist. Correct the line 'file:'.");
        }
        String find = field(file, lines, "find:");
        String text = Files.readString(source);
        int at = text.indexOf(find);
        if (at < 0 || at != text.lastIndexOf(find)) {
            throw new IllegalArgumentException(file + ": " + source.getFileName()
                    + (at < 0 ? " does not contain '" + find + "'" : " contains '" + find + "' more than once")
                    + ". Correct the lines 'find:' and 'replace:'.");
        }
        String name = file.getFileName().toString().replace(SUFFIX, "");
        return new Fault(name, source, text.replace(find, field(file, lines, "replace:")), values(lines, "option:"));
    }

    private static String field(Path file, List<String> lines, String key) {
        List<String> found = values(lines, key);
        if (found.size() != 1) {
            throw new IllegalArgumentException(file + " must have one line that begins with '" + key + "'.");
        }
        return found.get(0);
    }

    private static List<String> values(List<String> lines, String key) {
        return lines.stream()
                .filter(line -> line.startsWith(key))
                .map(line -> line.substring(key.length()).strip())
                .toList();
    }
}
