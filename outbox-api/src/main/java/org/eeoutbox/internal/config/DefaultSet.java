package org.eeoutbox.internal.config;

import java.lang.System.Logger.Level;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.log.Log;

/**
 * What {@code outbox.defaults} selects: the defaults that differ from those of {@link Setting}, and the behaviour that has no
 * key of its own. No other class compares a set's number. A released set never changes.
 */
public final class DefaultSet {

    private static final Map<Setting, String> SECOND = Map.of(
            Setting.CONSUMER_ON_FAILURE, "park",
            Setting.CONSUMER_TIMEOUT, "1min",
            Setting.CONSUMER_CIRCUIT_BREAKER, "true",
            Setting.PAYLOAD_STRICT, "true",
            Setting.MESSAGING_DERIVED_NAMES, "false",
            Setting.TESTING_PARKING, "true");

    /** What set 3 adds to set 2. The delays level off at 225 seconds on average, so 400 attempts take about a day. */
    private static final Map<Setting, String> THIRD =
            Map.of(Setting.CONSUMER_ATTEMPTS_MAX, "400", Setting.PAYLOAD_STRICT_CONSUMERS, "true");

    /**
     * What set 5 adds; set 4 changes no key's default. Three consumers that hang in four calls each leave eight connections of the
     * smallest default pool, WildFly's.
     */
    private static final Map<Setting, String> FIFTH =
            Map.of(Setting.AGGREGATE_RETENTION, "90d", Setting.CONSUMER_CONCURRENCY, "4");

    private final int number;

    private DefaultSet(ConfigReader config) {
        number = config.get(Setting.DEFAULTS).number();
    }

    /**
     * Reads the application's choice.
     *
     * @param config the application's configuration
     * @return the set that it selects
     */
    public static DefaultSet of(Config config) {
        return new DefaultSet(new ConfigReader(config));
    }

    /**
     * Warns an application that has set 1 without having chosen it.
     *
     * @param config the application's configuration
     */
    public static void warnIfNotChosen(Config config) {
        if (!new ConfigReader(config).get(Setting.DEFAULTS).isSet()) {
            Log.named("org.eeoutbox.config")
                    .log(
                            Level.WARNING,
                            "OUTBOX-116 outbox.defaults is not set, so parking and timeouts are off by default: one"
                                    + " failing or hanging consumer can stop the others. Set outbox.defaults="
                                    + Setting.DEFAULTS.max() + "; an application in production first needs the steps"
                                    + " in compatibility/defaults.md. To keep the present behaviour,"
                                    + " set outbox.defaults=1.");
        }
    }

    /**
     * Sets 1 and 2 store an event whose channel the application only consumes, since another application on the same
     * tables may publish it.
     *
     * @return whether {@code fire} rejects such an event
     */
    public boolean rejectsEventsOfConsumedChannels() {
        return number >= 3;
    }

    /**
     * With sets 1 and 2, tests may rely on a bean's {@code @Context} fields staying null.
     *
     * @return whether the test kit fills those fields in every bean
     */
    public boolean injectsRestContexts() {
        return number >= 3;
    }

    /**
     * Sets 1 to 3 ack a consumer's {@code Message} when the call has succeeded, unless an annotation says otherwise.
     *
     * @return whether such a consumer acks it itself, as Reactive Messaging specifies
     */
    public boolean acksMessagesManually() {
        return number >= 4;
    }

    /**
     * With sets 1 to 3, a test stays green when a consumer's event is parked.
     *
     * @return whether the call that delivered the event throws
     */
    public boolean failsTestsOnParkedFailures() {
        return number >= 4;
    }

    /**
     * With sets 1 to 3, a test may rely on the real bean although it declares a producer of that type.
     *
     * @return whether a test's {@code @Produces} members replace beans
     */
    public boolean usesProducersOfTests() {
        return number >= 4;
    }

    /**
     * With sets 1 to 3, constraints are ignored in a test that has no implementation of Bean Validation.
     *
     * @return whether the test kit fails where a server would have validated
     */
    public boolean requiresValidationInTests() {
        return number >= 4;
    }

    /**
     * With sets 1 to 3, a test may pass although its contract file has a repeated key or a second document.
     *
     * @return whether such a file fails the test, instead of causing a warning
     */
    public boolean rejectsAmbiguousContracts() {
        return number >= 4;
    }

    /**
     * With sets 1 to 3, SmallRye's registries keep what earlier tests have counted.
     *
     * @return whether each test begins without the application's metrics
     */
    public boolean resetsMetricsInTests() {
        return number >= 4;
    }

    /**
     * With sets 1 to 3, a test may deploy a bean that migrates a database of its own choice.
     *
     * @return whether the test kit refuses such a bean, instead of warning
     */
    public boolean confinesMigrationsInTests() {
        return number >= 4;
    }

    /**
     * With sets 1 to 3, a test gets an EJB's exceptions unwrapped, and may call its non-public methods.
     *
     * @return whether such calls end as on a server
     */
    public boolean appliesEjbRulesInTests() {
        return number >= 4;
    }

    /**
     * With sets 1 to 3, a test deploys although a REST client's interface is not registered.
     *
     * @return whether the test kit fails that deployment
     */
    public boolean checksRestClientsInTests() {
        return number >= 4;
    }

    /**
     * With sets 1 to 4, a transaction can commit although {@code fire} has thrown, and an observer's event can overtake its cause.
     *
     * @return whether such a commit fails, and events are stored in the order in which they were fired
     */
    public boolean commitsOnlyWithEvents() {
        return number >= 5;
    }

    /**
     * With sets 1 to 4, an event can have the numeric aggregate id 0.
     *
     * @return whether {@code fire} takes 0 for an id that has not been generated yet
     */
    public boolean refusesZeroIds() {
        return number >= 5;
    }

    /**
     * With sets 1 to 4, {@code outbox.aggregate.retention} makes new aggregates' sequences large at once.
     *
     * @return whether the counters' expiry waits while the tables are new and small
     */
    public boolean startsCounterExpiryLate() {
        return number >= 5;
    }

    /**
     * With sets 1 to 4, a test may run under a login that reaches other databases than its own.
     *
     * @return whether the test kit refuses such a login, instead of warning
     */
    public boolean confinesLoginsOfTests() {
        return number >= 5;
    }

    /**
     * With sets 1 to 4, a test may rely on the kit ignoring its superclass's database, a profile's file without a base file,
     * a misspelt key, a nested test's resources, or an entity's schema.
     *
     * @return whether the test kit applies each of these, or else fails
     */
    public boolean appliesAllDeclarationsOfTests() {
        return number >= 5;
    }

    /**
     * With sets 1 to 4, every update of a contract file accepts incompatible changes.
     *
     * @return whether those need {@code -DupdateOutboxContract=incompatible}
     */
    public boolean updatesContractsCompatibly() {
        return number >= 5;
    }

    /**
     * With sets 1 to 4, a build stays green although no engine runs its JUnit 4 or TestNG tests.
     *
     * @return whether the test kit fails that build
     */
    public boolean requiresTestEngines() {
        return number >= 5;
    }

    /**
     * Sets 1 to 4 skip an event that another release of the application has published to a broker, if its type is unknown here.
     *
     * @return whether such an event is kept for the release that knows it
     */
    public boolean keepsEventsOfOtherReleases() {
        return number >= 5;
    }

    /**
     * With sets 1 to 4, a consumer that a rolling release adds misses the events that the old nodes deliver.
     *
     * @return whether a node parks a copy for each running consumer that it lacks
     */
    public boolean parksForOtherNodes() {
        return number >= 5;
    }

    boolean refuses(Mistake mistake) {
        return number >= mistake.refusedFrom();
    }

    static String defaultOf(Setting setting, ConfigReader config) {
        String fifth = FIFTH.get(setting);
        if (fifth != null && new DefaultSet(config).number >= 5) {
            return fifth;
        }
        String third = THIRD.get(setting);
        if (third != null && new DefaultSet(config).number >= 3) {
            return third;
        }
        String second = SECOND.get(setting);
        return second != null && new DefaultSet(config).number >= 2 ? second : setting.fallback();
    }
}
