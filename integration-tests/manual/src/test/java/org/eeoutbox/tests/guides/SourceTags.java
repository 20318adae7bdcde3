package org.eeoutbox.tests.guides;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.NullMarked;
import org.junit.platform.engine.TestTag;

/** Reads the tags of tests from their sources, since another module's classes may not be built yet. */
@NullMarked
final class SourceTags {
    private static final Pattern TAG = Pattern.compile("@(?:Arch)?Tag\\((?:value = )?\"(.*)\"\\)");

    private static final List<Path> SOURCES = Build.sources().stream()
            .filter(source -> source.toString().endsWith(".java"))
            .toList();
    private static final Map<Path, Type> PARSED = parse(SOURCES);

    private record Type(CompilationUnitTree file, ClassTree tree) {
        Stream<Type> members() {
            return tree.getMembers().stream()
                    .filter(ClassTree.class::isInstance)
                    .map(member -> new Type(file, (ClassTree) member));
        }
    }

    /** The files of the classes whose qualified names end with this one. */
    Stream<Path> named(String name) {
        Path end = Path.of(name.replace('.', '/') + ".java");
        return SOURCES.stream().filter(source -> source.endsWith(end));
    }

    boolean isAbstract(Path source) {
        return PARSED.get(source).tree().getModifiers().getFlags().contains(Modifier.ABSTRACT);
    }

    /** The tags that JUnit gives each test of a class, including the inherited and the nested tests. */
    List<Set<TestTag>> ofEachTest(Path source) {
        return ofEachTest(PARSED.get(source), Set.of());
    }

    private List<Set<TestTag>> ofEachTest(Type type, Set<TestTag> enclosing) {
        List<Type> hierarchy = withSupertypes(type).toList();
        Set<TestTag> tags = enclosing;
        for (Type each : hierarchy) {
            tags = with(tags, each.tree().getModifiers());
        }
        List<Set<TestTag>> tests = new ArrayList<>();
        for (Type each : hierarchy) {
            for (Tree member : each.tree().getMembers()) {
                if (member instanceof MethodTree method && has(method.getModifiers(), "\\w*Test|TestFactory")) {
                    tests.add(with(tags, method.getModifiers()));
                } else if (member instanceof VariableTree rule && has(rule.getModifiers(), "ArchTest")) {
                    tests.add(with(tags, rule.getModifiers()));
                } else if (member instanceof ClassTree nested && has(nested.getModifiers(), "Nested")) {
                    tests.addAll(ofEachTest(new Type(each.file(), nested), tags));
                }
            }
        }
        return tests;
    }

    private Stream<Type> withSupertypes(Type type) {
        Stream<Type> direct = Stream.concat(
                        Stream.ofNullable(type.tree().getExtendsClause()), type.tree().getImplementsClause().stream())
                .flatMap(clause -> resolve(type, clause.toString().replaceFirst("<.*", "")).stream());
        return Stream.concat(Stream.of(type), direct.flatMap(this::withSupertypes));
    }

    /** Empty for a library's type. */
    private Optional<Type> resolve(Type type, String name) {
        String qualified = type.file().getImports().stream()
                .map(each -> each.getQualifiedIdentifier().toString())
                .filter(each -> each.endsWith("." + name))
                .findFirst()
                .orElse(type.file().getPackageName() + "." + name);
        return topLevel(type.file())
                .members()
                .filter(member -> member.tree().getSimpleName().contentEquals(name))
                .findFirst()
                .or(() -> named(qualified).findFirst().map(PARSED::get));
    }

    private static boolean has(ModifiersTree modifiers, String annotation) {
        return modifiers.getAnnotations().stream()
                .anyMatch(each -> each.getAnnotationType().toString().matches(annotation));
    }

    private static Set<TestTag> with(Set<TestTag> inherited, ModifiersTree modifiers) {
        Set<TestTag> tags = new HashSet<>(inherited);
        TAG.matcher(modifiers.toString()).results().forEach(tag -> tags.add(TestTag.create(tag.group(1))));
        return tags;
    }

    private static Type topLevel(CompilationUnitTree file) {
        return new Type(file, (ClassTree) file.getTypeDecls().get(0));
    }

    /** Uses one task for all files, since creating a task costs more than parsing a file. */
    private static Map<Path, Type> parse(List<Path> sources) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, UTF_8)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null, files, null, List.of("-proc:none"), null, files.getJavaFileObjectsFromPaths(sources));
            Map<Path, Type> types = new HashMap<>();
            for (CompilationUnitTree file : task.parse()) {
                if (!file.getTypeDecls().isEmpty()) {
                    types.put(files.asPath(file.getSourceFile()), topLevel(file));
                }
            }
            return types;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
