package org.eeoutbox.tests.guides;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The modules and sources of this checkout, as its poms list them. */
@NullMarked
final class Build {
    static final Path POM = Guide.CHECKOUT.resolve("pom.xml");

    private Build() {}

    /** The folders of a pom's modules and of theirs, from all profiles. */
    static List<Path> modules(Path pom) {
        List<Path> modules = new ArrayList<>();
        for (String name : new LinkedHashSet<>(matches("<module>(.*)</module>", pom))) {
            Path child = pom.resolveSibling(name);
            if (Files.isDirectory(child)) {
                modules.add(child);
                child = child.resolve("pom.xml");
            }
            modules.addAll(modules(child));
        }
        return modules;
    }

    /** Includes the main sources, where the shared suite and the published contracts are. */
    static List<Path> sources(Path module) {
        List<Path> sources = new ArrayList<>();
        for (Path folder : List.of(module.resolve("src/test/java"), module.resolve("src/main/java"))) {
            try (Stream<Path> files = Files.isDirectory(folder) ? Files.walk(folder) : Stream.empty()) {
                files.filter(Files::isRegularFile).forEach(sources::add);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return sources;
    }

    static List<Path> sources() {
        return modules(POM).stream().flatMap(module -> sources(module).stream()).toList();
    }

    /** The first group of each match in a file. */
    static List<String> matches(String regex, Path file) {
        try {
            return Pattern.compile(regex)
                    .matcher(Files.readString(file))
                    .results()
                    .map(match -> match.group(1))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
