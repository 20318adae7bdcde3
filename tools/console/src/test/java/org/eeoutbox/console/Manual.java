package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.lab.War;
import org.jspecify.annotations.NullMarked;

/** The manual's samples for logins and roles, as they are printed. The pom gives the servers their passwords' variables. */
@NullMarked
enum Manual {
    CONSOLE("operations/console.md"),
    SECURITY("topics/security.md"),
    SERVERS("topics/servers.md");

    private final String page;

    Manual(String page) {
        this.page = page;
    }

    /** The page's only block that contains a text. */
    String block(String text) {
        List<String> blocks = Markdown.page("docs/" + page).code().stream()
                .filter(block -> block.contains(text))
                .toList();
        assertThat(blocks).as("the blocks of %s with '%s'", page, text).hasSize(1);
        return blocks.get(0);
    }

    /** Compiles a class of the page into a WAR and a package, against the Jakarta EE API and the jars of the given classes. */
    void compile(String name, War war, String intoPackage, Class<?>... needed) throws IOException {
        compile(
                name,
                war,
                intoPackage,
                Stream.of(needed).map(type -> Classpath.jar(type.getName())).toList());
    }

    /** The same against the given jars. */
    void compile(String name, War war, String intoPackage, List<Path> jars) throws IOException {
        Path directory = Files.createTempDirectory(war.path().getParent(), name);
        Path source = Files.writeString(
                directory.resolve(name + ".java"),
                block("class " + name).replace("package shop;", "package " + intoPackage + ";"));
        String classPath = Stream.concat(Stream.of(Classpath.jar(jakarta.ejb.Stateless.class.getName())), jars.stream())
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int exit = ToolProvider.getSystemJavaCompiler()
                .run(null, null, errors, "-proc:none", "-cp", classPath, source.toString());
        assertThat(exit).as("%s", errors).isZero();
        war.withCompiledClass(intoPackage + "." + name, directory.resolve(name + ".class"));
    }
}
