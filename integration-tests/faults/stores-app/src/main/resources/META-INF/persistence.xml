<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
  <persistence-unit name="ledger">
    <jta-data-source>jdbc/ledger</jta-data-source>
    <mapping-file>META-INF/outbox-orm.xml</mapping-file>
    <properties>
      <property name="eclipselink.session.customizer" value="org.eeoutbox.stores.TenantRouting"/>
    </properties>
  </persistence-unit>
</persistence>
