package org.eeoutbox.testing.internal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import javax.sql.CommonDataSource;
import org.eeoutbox.OutboxConfigurationException;

/**
 * Finds a bean whose migrations bypass the kit's data source, and so would change a database that the kit did not create.
 *
 * <p>Such a bean gives the tool a URL or only settings, or opens a connection in the class that uses the tool. If it uses
 * neither {@code @Resource} nor JNDI, its helper classes count too. A {@code main} method is exempt, and so is a class that
 * asks a connection for its URL, in order to migrate as another user.
 */
final class MigrationTargets {
    private static final Pattern TAKES_URL =
            Pattern.compile("^org/flywaydb/core/.*\\.(dataSource|setDataSource|setUrl)\\(Ljava/lang/String;"
                    + "|^liquibase/.*\\.(openDatabase|openConnection|createDatabaseObject)\\(");
    private static final Pattern READS_SETTINGS = Pattern.compile(
            "^org/flywaydb/core/.*\\.(configuration\\(Ljava/util/|envVars|loadDefaultConfigurationFiles)"
                    + "|^liquibase/command/CommandScope\\.execute|^liquibase/integration/commandline/.*\\.(run|main|execute)\\(");
    private static final Pattern TAKES_CONNECTION = Pattern.compile(
            "^(org/flywaydb|liquibase)/.*\\(L(javax/sql/DataSource|java/sql/Connection);|Lliquibase/database/Database;");
    private static final Pattern ASKS_FOR_URL = Pattern.compile("^java/sql/DatabaseMetaData\\.getURL");
    private static final Pattern CONNECTS =
            Pattern.compile("^java/sql/(DriverManager\\.getConnection|Driver\\.connect)");
    private static final Pattern WRAPS = Pattern.compile("L(javax/sql/DataSource|java/sql/Connection);");
    private static final Pattern OBTAINS_RESOURCE = Pattern.compile("Ljakarta/annotation/Resource;|javax/naming/");
    private static final Map<Class<?>, Optional<String>> KNOWN = new ConcurrentHashMap<>();

    private MigrationTargets() {}

    static void check(Deployment deployment, TestBeans testBeans) {
        if (!MigrationTools.areUsedBy(deployment)) {
            return;
        }
        List<Class<?>> replaced = testBeans.replacedClasses();
        for (Class<?> bean : deployment.beans()) {
            if (!replaced.contains(bean)) {
                KNOWN.computeIfAbsent(bean, MigrationTargets::ownConnection).ifPresent(call -> refuse(bean, call));
            }
        }
    }

    private static void refuse(Class<?> bean, String call) {
        throw new OutboxConfigurationException(
                bean.getName() + " migrates through a connection of its own, which can change a real database"
                        + " instead of the test's: " + call
                        + ". Give Flyway or Liquibase a DataSource from @Resource or JNDI, and"
                        + " open other connections in another class. Or leave the bean out with @OutboxTest(exclude = "
                        + bean.getSimpleName() + ".class).");
    }

    private static Optional<String> ownConnection(Class<?> bean) {
        Map<Class<?>, String> files = MigrationTools.classFilesOf(List.of(bean));
        if (files.values().stream().noneMatch(MigrationTools::areNamedIn)) {
            return Optional.empty();
        }
        Map<Class<?>, Set<String>> calls = new LinkedHashMap<>();
        files.forEach((type, file) -> calls.put(type, ClassReferences.in(file)));
        List<String> all = calls.values().stream().flatMap(Set::stream).toList();
        if (all.stream().noneMatch(MigrationTools::areNamedIn)) {
            return Optional.empty();
        }
        boolean hasResource = files.values().stream().anyMatch(OBTAINS_RESOURCE.asPredicate());
        boolean handsOver = all.stream().anyMatch(TAKES_CONNECTION.asPredicate());
        for (var entry : calls.entrySet()) {
            Set<String> ofClass = entry.getValue();
            if (hasResource && ofClass.stream().anyMatch(ASKS_FOR_URL.asPredicate())) {
                // To migrate as another user, applications connect again to the URL of their data source.
                continue;
            }
            boolean connectsForTool = !hasResource || ofClass.stream().anyMatch(MigrationTools::areNamedIn);
            for (String call : ofClass) {
                if (TAKES_URL.matcher(call).find()
                        || (!handsOver && READS_SETTINGS.matcher(call).find())
                        || (connectsForTool && connects(call, files.keySet()))) {
                    return Optional.of(entry.getKey().getName() + " calls " + readable(call));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean connects(String call, Set<Class<?>> ofApplication) {
        int constructor = call.indexOf(".<init>(");
        if (constructor < 0) {
            return CONNECTS.matcher(call).find();
        }
        return !WRAPS.matcher(call).find()
                && Deployment.load(call.substring(0, constructor).replace('/', '.'))
                        .filter(type -> CommonDataSource.class.isAssignableFrom(type) && !ofApplication.contains(type))
                        .isPresent();
    }

    private static String readable(String call) {
        String name = call.replaceFirst("\\(.*", "").replaceFirst(".*/", "").replaceFirst("(.*)\\.<init>", "new $1");
        return TAKES_URL.matcher(call).find() ? name + " with a URL" : name;
    }
}
