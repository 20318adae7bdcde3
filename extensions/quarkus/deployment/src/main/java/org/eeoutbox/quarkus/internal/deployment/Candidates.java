package org.eeoutbox.quarkus.internal.deployment;

import jakarta.enterprise.event.Event;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.DotName;
import org.jboss.jandex.FieldInfo;
import org.jboss.jandex.IndexView;

/** Narrows the index to the classes that the outbox's discovery may care about, so that no others have to be loaded. */
final class Candidates {

    private static final DotName EVENT = DotName.createSimple(Event.class);
    private static final DotName IDEMPOTENT = DotName.createSimple(Idempotent.class);
    private static final DotName OUTBOXED = DotName.createSimple(Outboxed.class);
    private static final Pattern OF_MESSAGING =
            Pattern.compile("(org[.]eclipse[.]microprofile|io[.]smallrye)[.]reactive[.]messaging[.]");
    private static final Pattern OF_PLATFORM = Pattern.compile(
            "(io[.](quarkus|smallrye)|jakarta|org[.]eclipse[.]microprofile|org[.]eeoutbox[.](jpa|relay|quarkus))[.]");

    private Candidates() {}

    /** Their names, sorted. */
    static List<String> in(IndexView index) {
        Set<String> names = new TreeSet<>();
        for (ClassInfo type : index.getKnownClasses()) {
            if (!type.isAnnotation() && !isOfPlatform(type) && (isAnnotated(type, index) || mayFire(type))) {
                names.add(type.name().toString());
                (type.isInterface()
                                ? index.getAllKnownImplementations(type.name())
                                : index.getAllKnownSubclasses(type.name()))
                        .forEach(heir -> names.add(heir.name().toString()));
            }
        }
        return List.copyOf(names);
    }

    private static boolean isOfPlatform(ClassInfo type) {
        return OF_PLATFORM.matcher(type.name().toString()).lookingAt();
    }

    private static boolean isAnnotated(ClassInfo type, IndexView index) {
        return type.annotations().stream()
                .map(AnnotationInstance::name)
                .anyMatch(name -> name.equals(OUTBOXED)
                        || OF_MESSAGING.matcher(name.toString()).lookingAt()
                        || carriesIdempotent(name, index, 2));
    }

    /** A stereotype or another binding may have it. */
    private static boolean carriesIdempotent(DotName annotation, IndexView index, int depth) {
        if (annotation.equals(IDEMPOTENT)) {
            return true;
        }
        ClassInfo declared = depth > 0 ? index.getClassByName(annotation) : null;
        return declared != null
                && declared.declaredAnnotations().stream()
                        .anyMatch(each -> carriesIdempotent(each.name(), index, depth - 1));
    }

    private static boolean mayFire(ClassInfo type) {
        return Stream.concat(
                        type.fields().stream().map(FieldInfo::type),
                        type.methods().stream().flatMap(method -> method.parameterTypes().stream()))
                .anyMatch(each -> each.name().equals(EVENT));
    }
}
