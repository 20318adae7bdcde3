package org.eeoutbox.jpa.guard;

import java.lang.reflect.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.internal.reflect.Types;

/** Looks up names as a class of the platform or a supertype sees them, or else as the application does. Initialises none. */
record VisibleClasses(Class<?> origin, ClassLoader application) {

    boolean has(String className) {
        return find(className, List.of(origin)).isPresent();
    }

    /** The classes and members among a {@link Guard}'s names that do not exist. */
    List<String> missing(List<String> names) {
        List<Class<?>> found = new ArrayList<>(EventClasses.hierarchy(origin));
        List<String> missing = new ArrayList<>();
        for (String name : names) {
            List<String> parts = List.of(name.split("[#,]", -1));
            Optional<Class<?>> type = find(parts.get(0), found);
            if (type.isEmpty()) {
                missing.add(parts.get(0));
            } else {
                found.add(type.get());
                missing.addAll(missingMembers(type.get(), parts.subList(1, parts.size())));
            }
        }
        return missing;
    }

    private Optional<Class<?>> find(String name, List<Class<?>> neighbours) {
        return Stream.concat(neighbours.stream().map(Class::getClassLoader), Stream.of(application))
                .distinct()
                .flatMap(loader -> Types.find(name, loader).stream())
                .findFirst();
    }

    private static List<String> missingMembers(Class<?> type, List<String> wanted) {
        try {
            Set<String> members = wanted.isEmpty() ? Set.of() : members(type);
            return wanted.stream()
                    .filter(member -> Stream.of(member.split("\\|", -1)).noneMatch(members::contains))
                    .map(member -> type.getName() + '.' + member)
                    .toList();
        } catch (LinkageError e) {
            return List.of("the members of " + type.getName() + " (" + e + ")");
        }
    }

    private static Set<String> members(Class<?> type) {
        return EventClasses.hierarchy(type).stream()
                .flatMap(each -> Stream.<Member>concat(
                        Stream.of(each.getDeclaredMethods()), Stream.of(each.getDeclaredFields())))
                .map(Member::getName)
                .collect(Collectors.toSet());
    }
}
