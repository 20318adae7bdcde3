package eeoutbox.mutate;

import eeoutbox.mutate.ProductSources.ProductFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.pitest.bytecode.analysis.ClassTree;
import org.pitest.classinfo.CachingByteArraySource;
import org.pitest.classinfo.ClassByteArraySource;
import org.pitest.classinfo.ClassName;
import org.pitest.classpath.ClassFilter;
import org.pitest.classpath.ClassPath;
import org.pitest.classpath.ClassPathByteArraySource;
import org.pitest.classpath.ClassloaderByteArraySource;
import org.pitest.classpath.CodeSource;
import org.pitest.classpath.DefaultCodeSource;
import org.pitest.classpath.PathFilter;
import org.pitest.classpath.ProjectClassPaths;
import org.pitest.coverage.NoCoverage;
import org.pitest.mutationtest.build.MutationInterceptor;
import org.pitest.mutationtest.config.PluginServices;
import org.pitest.mutationtest.config.ReportOptions;
import org.pitest.mutationtest.config.SettingsFactory;
import org.pitest.mutationtest.engine.Mutater;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.engine.gregor.GregorMutater;
import org.pitest.mutationtest.engine.gregor.config.Mutator;
import org.pitest.mutationtest.incremental.NullHistory;

/**
 * Lists and creates mutants with PIT's default mutators and filters. The filters drop compiler-generated code, static
 * initializers and some mutants that are known to be equivalent. Calls that log are mutated, since log ids are public.
 */
final class PitMutants {

    private final Path checkout;
    private final ClassByteArraySource classes;
    private final Mutater mutater;
    private final Mutater lister;
    private final MutationInterceptor filters;

    /** PIT needs the {@code libraries} to find common superclasses. */
    PitMutants(ProductSources sources, Collection<String> libraries) {
        checkout = sources.checkout;
        Set<File> roots = new LinkedHashSet<>();
        sources.byName.values().forEach(file -> roots.add(classesOf(file).toFile()));
        libraries.forEach(library -> roots.add(new File(library)));
        roots.removeIf(root -> !root.exists());
        ClassPath classPath = new ClassPath(roots);
        ClassByteArraySource jdk = new ClassloaderByteArraySource(ClassLoader.getPlatformClassLoader());
        ClassByteArraySource project = new ClassPathByteArraySource(classPath);
        classes = new CachingByteArraySource(name -> jdk.getBytes(name).or(() -> project.getBytes(name)), 2000);
        mutater = new GregorMutater(classes, method -> true, Mutator.newDefaults());
        // The filters create mutants too, but never load them. So an empty class can stand in for a library's, and a
        // sample does not depend on the index.
        lister = new GregorMutater(
                name -> classes.getBytes(name).or(() -> jdk.getBytes("java.lang.Void")),
                method -> true,
                Mutator.newDefaults());

        ReportOptions options = new ReportOptions();
        options.setFeatures(List.of("-flogcall"));
        CodeSource code = new DefaultCodeSource(new ProjectClassPaths(
                classPath,
                new ClassFilter(name -> false, name -> false),
                new PathFilter(root -> false, root -> false)));
        filters = new SettingsFactory(options, PluginServices.makeForContextLoader())
                .getInterceptor()
                .createInterceptor(options, new NoCoverage(), classes, mutant -> List.of(), code, new NullHistory());
        filters.initialise(code);
    }

    List<SourceMutant> in(ProductFile file, IntPredicate lines) throws IOException {
        List<SourceMutant> mutants = new ArrayList<>();
        Map<String, Integer> occurrences = new HashMap<>();
        for (String name : classNames(file)) {
            Collection<MutationDetails> found = lister.findMutations(ClassName.fromString(name));
            if (found.stream().noneMatch(each -> lines.test(each.getLineNumber()))) {
                continue;
            }
            filters.begin(ClassTree.fromBytes(classes.getBytes(name).orElseThrow()));
            found = filters.intercept(found, lister);
            filters.end();
            for (MutationDetails each : found) {
                String key = String.join(
                        " ", name, CoverageIndex.key(file, each.getMethod(), each.getLineNumber()), each.getMutator());
                int occurrence = occurrences.merge(key, 1, Integer::sum);
                if (lines.test(each.getLineNumber())) {
                    mutants.add(new SourceMutant(key + " " + occurrence, file, each));
                }
            }
        }
        return mutants;
    }

    synchronized MutantCode code(SourceMutant mutant) {
        String name = mutant.details().getClassName().asInternalName();
        return new MutantCode(
                name,
                mutant.line(),
                classes.getBytes(name).orElseThrow(),
                mutater.getMutation(mutant.details().getId()).getBytes());
    }

    private Set<String> classNames(ProductFile file) throws IOException {
        Path compiled = classesOf(file).resolve(file.className() + ".class");
        if (compiled.toFile().lastModified()
                < checkout.resolve(file.path()).toFile().lastModified()) {
            throw new MutateException(file.path() + " is newer than its class. " + ProductSources.BUILD);
        }
        Set<String> names = new TreeSet<>();
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(compiled.resolveSibling(".").normalize(), file.simpleName() + "{,$*}.class")) {
            files.forEach(each ->
                    names.add(classesOf(file).relativize(each).toString().replace(".class", "")));
        }
        return names;
    }

    private Path classesOf(ProductFile file) {
        return checkout.resolve(file.module()).resolve("target/classes");
    }
}
