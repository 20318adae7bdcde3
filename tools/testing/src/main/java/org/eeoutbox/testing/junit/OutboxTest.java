package org.eeoutbox.testing.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Deploys the application for each test method, with CDI, JTA, JPA and an empty database, and injects the test.
 *
 * <pre>
 * &#64;OutboxTest
 * class OrdersTest {
 *     &#64;Inject Orders orders;
 *
 *     &#64;Test
 *     void announcesAnOrder(TestOutbox outbox) {
 *         UUID id = orders.place(TEN);
 *         assertEquals(List.of(new OrderPlaced(id, TEN)), outbox.committed(OrderPlaced.class));
 *     }
 * }
 * </pre>
 *
 * <p>The application consists of the class directories other than the test's own, and of the jars that have a {@code
 * beans.xml} or {@code persistence.xml}. A REST resource needs no scope to be injected.
 * The configuration profile is {@code test}. Such tests never run in parallel
 * with each other.
 *
 * <p>A field or method of the test that has CDI's {@code @Produces} replaces the beans of its type
 * and qualifiers.
 *
 * @see TestOutbox
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(OutboxTestExtension.class)
@ResourceLock(org.junit.jupiter.api.parallel.Resources.SYSTEM_PROPERTIES)
public @interface OutboxTest {
    /**
     * Adds test classes to the application, such as fakes or entities, each with its nested classes.
     *
     * @return none by default
     */
    Class<?>[] beans() default {};

    /**
     * Removes classes from the application, each with its nested classes.
     *
     * @return none by default
     */
    Class<?>[] exclude() default {};

    /**
     * Overrides MicroProfile Config. Keys that begin with {@code jakarta.persistence.}, {@code eclipselink.} or {@code
     * hibernate.} override the properties of the persistence units.
     *
     * @return entries of the form {@code key=value}
     */
    String[] config() default {};

    /**
     * Runs the tests on a database server that their own code starts. By default they use the server in {@code
     * outbox.testing.database.url}, or else H2. A class that names no database
     * inherits that of its supertypes, even if it has an annotation of its own.
     *
     * @return the class that starts the server
     */
    Class<? extends TestDatabase> database() default TestDatabase.class;
}
