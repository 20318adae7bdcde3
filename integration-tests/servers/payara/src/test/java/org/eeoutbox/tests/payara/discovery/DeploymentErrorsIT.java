package org.eeoutbox.tests.payara.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.tests.Lab;
import org.eeoutbox.tests.TestWar;
import org.eeoutbox.tests.payara.Deployments;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is wrong with an application makes the server refuse it, with a sentence in the log. */
class DeploymentErrorsIT {

    private static final Map<String, WebArchive> APPLICATIONS = new LinkedHashMap<>();
    private static final String MAPPING = "<mapping-file>META-INF/outbox-orm.xml</mapping-file>";

    private static final String GENERATION = "<properties><property name='"
            + "jakarta.persistence.schema-generation.database.action' value='drop-and-create'/></properties>";

    /** Fails if the index is missing. */
    private static final String GENERATED_INDEX = "SELECT 'generated.outbox_event_claim'::regclass::oid";

    private static String indexBeforeGeneration;
    private static Postgres postgres;
    private static Deployments server;

    @BeforeAll
    static void start() throws SQLException {
        Lab.temporaryFiles();
        postgres =
                Postgres.builder().config("wal_level", "logical").fsync(false).start();
        JdbcResource[] resources = {
            Schemas.tables(postgres, "sound"),
            Schemas.tables(postgres, "generated"),
            Schemas.empty(postgres, "tables"),
            Schemas.tables(postgres, "no_index", "DROP INDEX outbox_event_claim"),
            Schemas.tables(postgres, "older", "DELETE FROM outbox_schema WHERE version > 1"),
            Schemas.tables(postgres, "shards", "INSERT INTO outbox_channel (channel, shards) VALUES ('orders', 4)"),
            Schemas.tables(
                    postgres,
                    "read",
                    "CREATE PUBLICATION dbz_publication FOR TABLE outbox_event",
                    "INSERT INTO outbox_published (channel, shard, position, id, aggregatetype, aggregateid, type,"
                            + " schema_version, content_type, occurred_at, published_at) VALUES ('orders', 1, 1,"
                            + " gen_random_uuid(), 'order', 'old', 'order.placed', 1, 'text/plain', now(),"
                            + " now() - interval '2 days')")
        };
        sql("SELECT pg_create_logical_replication_slot('reader', 'pgoutput')");
        indexBeforeGeneration = sql(GENERATED_INDEX);
        addCapture();
        addUnits();
        add(
                "channels",
                outbox("sound")
                        .config("mp.messaging.outgoing.orders.connector", "smallrye-kafka")
                        .classes(Routes.class, OwnEmitter.class));
        add(
                "unwired",
                new TestWar()
                        .libraries("(outbox-(api|jpa|ejb-relay)|uuid-creator)-.*")
                        .persistence(persistence(unit("sound", MAPPING)))
                        .config("mp.messaging.outgoing.orders.connector", "smallrye-kafka")
                        .config("outbox.channels", "orders"));
        add(
                "noid",
                outbox("sound")
                        .config("mp.messaging.incoming.in.connector", "smallrye-kafka")
                        .classes(BodyOnlyConsumer.class));
        add(
                "default",
                outbox("sound").config("outbox.channels", "notes").classes(DefaultingEjb.class, DefaultConsumer.class));
        add("noslot", outbox("sound").config("outbox.relay", "external"));
        add("relay", outbox("sound").config("outbox.relay", "on"));
        add(
                "external",
                outbox("read")
                        .config("outbox.relay", "external")
                        .config("outbox.external.slot", "reader")
                        .config("outbox.channels", "orders"));
        server = Deployments.start(APPLICATIONS, resources);
    }

    private static void addCapture() {
        add(
                "classes",
                capture(unit("sound", MAPPING))
                        .config("outbox.shard", "4")
                        .config("outbox.event.\"com.acme.Nowhere\".aggregate", "a")
                        .classes(Faults.class));
        add("consumers", capture(unit("sound", MAPPING)).classes(FaultyConsumers.class));
        add("sensitive", capture(unit("sound", MAPPING)).classes(Secret.class));
        add("strict", capture(unit("sound", MAPPING)).classes(Fluent.class));

        add("value", capture(unit("sound", MAPPING)).config("outbox.shards", "many"));
        add("tables", capture(unit("tables", MAPPING)));
        add("index", capture(unit("no_index", MAPPING)));
        add("source", capture(unit("sound", MAPPING)).config("outbox.relay.datasource", "jdbc/tables"));
        add("older", capture(unit("older", MAPPING)));
        add("shards", capture(unit("shards", MAPPING)).classes(Routes.class));
    }

    private static void addUnits() {
        add("local", capture(unit("sound", MAPPING).replace("name=", "transaction-type='RESOURCE_LOCAL' name=")));
        add("generation", capture(unit("generated", MAPPING + GENERATION)));
        add("nounit", capture(unit("sound", GENERATION)));
        add("twounits", capture(unit("sound", MAPPING) + unit("shards", MAPPING)));
        add("unmapped", capture(unit("sound", MAPPING) + unit("shards", "")));
    }

    @AfterAll
    static void stop() {
        server.close();
        postgres.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            classes    | Faults$WithoutId has no @AggregateId
            classes    | Faults$WithTwoIds has several @AggregateId: one, two
            classes    | Faults$WithDouble is a double. Use a String
            classes    | 'com.acme.Nowhere'
            consumers  | FaultyConsumers.hidden is private, so the inbox would be bypassed
            consumers  | are both @Idempotent("one"): only one of them would process each event
            noid       | BodyOnlyConsumer.on gets no event id from smallrye-kafka on channel 'in'
            default    | DefaultingEjb.on of channel 'notes' is not intercepted by the container
            sensitive  | Secret.iban is marked @Sensitive, but no encryption is configured. Set 'outbox.payload.keys'
            strict     | JSON-B omits the fields [id] of org.eeoutbox.tests.payara.discovery.Fluent
            value      | outbox.shards' is 'many'; it must be a whole number from 1 to 256
            tables     | The database lacks the outbox tables, such as outbox_event: run 'outboxctl schema migrate' as the owner of the schema, or set outbox.schema=create
            index      | The database lacks outbox_event_claim. Create them as defined in META-INF/outbox/ddl
            source     | outbox.relay.datasource points to a different outbox than the persistence unit's data source, or to none
            older      | The outbox tables have schema version 1, and this release needs 11: run 'outboxctl schema migrate'
            shards     | The channel 'orders' has 4 shards in the database, and outbox.shards is 8
            noslot     | 'outbox.external.slot' is ''; with 'outbox.relay=external' it must be the name of the replication slot
            relay      | 'outbox.relay' is 'on'; it must be 'polling', 'off' or 'external'.
            nounit     | No persistence unit of the application includes the outbox
            channels   | The channel 'orders' belongs to the outbox, and the application uses it too: @Channel at
            unwired    | Publishing needs Reactive Messaging, which is missing: on Payara add outbox-smallrye
            channels   | 'nowhere', which has no connector: set 'mp.messaging.outgoing.nowhere.connector'
            """)
    void isRefusedWithASentenceThatNamesTheCure(String context, String sentence) {
        assertThat(server.status(context)).isEqualTo(404);
        assertThat(server.log()).contains(sentence);
    }

    /** Before the outbox is asked; the README says what these sentences mean. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            local      | [outbox/em] in module [local] resolves to a persistence unit called [of-sound] which is of type RESOURCE_LOCAL
            twounits   | [outbox/em] in the scope of the module called [twounits]
            unmapped   | [outbox/em] in the scope of the module called [unmapped]
            """)
    void isRefusedByPayaraItself(String context, String sentence) {
        assertThat(server.status(context)).isEqualTo(404);
        assertThat(server.log()).contains(sentence);
    }

    @Test
    void aMisspeltKeyIsRefusedWithTheOneThatWasMeant() {
        assertThat(server.log())
                .contains("The configuration key 'outbox.shard' is unknown")
                .contains("Write 'outbox.shards' instead");
    }

    @Test
    void whereAnExternalReaderPublishesNoChannelIsNeededAndWhatItHasReadIsRemoved() throws SQLException {
        assertThat(server.status("external")).isEqualTo(200);
        sql(
                "INSERT INTO read.outbox_event (channel, shard, position, id, aggregatetype, aggregateid, type, schema_version,"
                        + " content_type, occurred_at) VALUES ('orders', 1, nextval('read.outbox_position'), gen_random_uuid(),"
                        + " 'order', '42', 'order.placed', 1, 'text/plain', now())");
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            sql("SELECT pg_logical_slot_get_binary_changes('reader', NULL, NULL, 'proto_version', '1',"
                    + " 'publication_names', 'dbz_publication')");
            assertThat(sql("SELECT count(*) FROM read.outbox_published WHERE aggregateid = '42'"))
                    .isEqualTo("1");
        });
        assertThat(sql("SELECT count(*) FROM read.outbox_event")).isEqualTo("0");
    }

    @Test
    void historyIsRemovedWithoutBeingToldTo() {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(
                        () -> assertThat(sql("SELECT count(*) FROM read.outbox_published WHERE aggregateid = 'old'"))
                                .isEqualTo("0"));
    }

    /** The provider drops the table with its index before CDI starts, and the outbox then creates both again. */
    @Test
    void payaraLetsTheProviderReplaceTheTablesBeforeAnythingElseOfTheApplicationRuns() throws SQLException {
        assertThat(server.status("generation")).isEqualTo(200);
        assertThat(sql(GENERATED_INDEX)).isNotEqualTo(indexBeforeGeneration);
    }

    /** The first value of the first row; {@code null} if there is none. */
    private static String sql(String text) throws SQLException {
        try (Connection connection = postgres.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            if (!statement.execute(text)) {
                return null;
            }
            ResultSet row = statement.getResultSet();
            return row.next() ? row.getString(1) : null;
        }
    }

    private static void add(String context, TestWar war) {
        APPLICATIONS.put(context, war.build().addAsWebResource(new StringAsset("up"), "index.html"));
    }

    private static TestWar capture(String units) {
        return new TestWar().capture().persistence(persistence(units));
    }

    private static TestWar outbox(String schema) {
        return new TestWar().outbox().persistence(persistence(unit(schema, MAPPING)));
    }

    private static String persistence(String units) {
        return "<persistence xmlns='https://jakarta.ee/xml/ns/persistence' version='3.0'>" + units + "</persistence>";
    }

    private static String unit(String schema, String content) {
        return "<persistence-unit name='of-" + schema + "'><jta-data-source>jdbc/" + schema + "</jta-data-source>"
                + content + "</persistence-unit>";
    }
}
