<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
  <persistence-unit name="bank">
    <jta-data-source>jdbc/bank</jta-data-source>
    <mapping-file>META-INF/outbox-orm.xml</mapping-file>
    <properties>
      <property name="jakarta.persistence.schema-generation.database.action" value="create"/>
      <!-- The query log shows whether an event was persisted as an entity. -->
      <property name="eclipselink.logging.logger" value="DefaultLogger"/>
      <property name="eclipselink.logging.level.query" value="FINEST"/>
    </properties>
  </persistence-unit>
</persistence>
