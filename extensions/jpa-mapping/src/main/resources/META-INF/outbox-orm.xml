<?xml version="1.0" encoding="UTF-8"?>
<!-- Named in an application's persistence.xml, this file makes the outbox a part of the application's persistence unit:
     <mapping-file>META-INF/outbox-orm.xml</mapping-file> -->
<entity-mappings xmlns="https://jakarta.ee/xml/ns/persistence/orm" version="3.0">
  <entity class="org.eeoutbox.jpa.EventRow" name="OutboxEventRow" access="FIELD" metadata-complete="true" cacheable="false">
    <table name="outbox_event"/>
    <!-- The application's default listeners and auto-applied converters must not touch events. -->
    <exclude-default-listeners/>
    <!-- The payload is a basic attribute by default. Hibernate's metamodel generator warns of any array in <basic>. -->
    <attribute-override name="payload">
      <column name="payload" updatable="false" length="1000000000"/>
    </attribute-override>
    <convert attribute-name="payload" disable-conversion="true"/>
    <attributes>
      <id name="id">
        <column name="id"/>
      </id>
      <basic name="channel">
        <column name="channel" updatable="false" length="100"/>
        <convert disable-conversion="true"/>
      </basic>
      <basic name="shard">
        <column name="shard" updatable="false"/>
        <convert disable-conversion="true"/>
      </basic>
      <basic name="aggregateType">
        <column name="aggregatetype" updatable="false" length="100"/>
        <convert disable-conversion="true"/>
      </basic>
      <basic name="aggregateId">
        <column name="aggregateid" updatable="false"/>
        <convert disable-conversion="true"/>
      </basic>
      <basic name="type">
        <column name="type" updatable="false"/>
        <convert disable-conversion="true"/>
      </basic>
      <basic name="schemaVersion">
        <column name="schema_version" updatable="false"/>
        <convert disable-conversion="true"/>
      </basic>
      <basic name="sequence">
        <column name="sequence" updatable="false"/>
        <convert disable-conversion="true"/>
      </basic>
      <basic name="contentType">
        <column name="content_type" updatable="false" length="100"/>
        <convert disable-conversion="true"/>
      </basic>
      <basic name="headers">
        <column name="headers" updatable="false" column-definition="text"/>
        <convert disable-conversion="true"/>
      </basic>
      <basic name="occurredAt">
        <column name="occurred_at" updatable="false"/>
        <!-- Hibernate rejects <convert> here if it stores zones in a column. Converters are handled at startup. -->
      </basic>
    </attributes>
  </entity>
</entity-mappings>
