<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
  <persistence-unit name="formats">
    <jta-data-source>jdbc/formats</jta-data-source>
    <mapping-file>META-INF/outbox-orm.xml</mapping-file>
    <properties>
      <property name="jakarta.persistence.schema-generation.database.action" value="create"/>
    </properties>
  </persistence-unit>
</persistence>
