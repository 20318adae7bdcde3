<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
  <persistence-unit name="entity" transaction-type="RESOURCE_LOCAL">
    <mapping-file>META-INF/outbox-orm.xml</mapping-file>
    <class>org.eeoutbox.jpa.capture.Provider$Shouting</class>
    <class>org.eeoutbox.jpa.capture.Provider$Blanking</class>
    <exclude-unlisted-classes>true</exclude-unlisted-classes>
    <shared-cache-mode>DISABLE_SELECTIVE</shared-cache-mode>
    <validation-mode>NONE</validation-mode>
    <properties>
      <property name="eclipselink.weaving" value="false"/>
      <property name="eclipselink.jdbc.batch-writing" value="JDBC"/>
      <property name="hibernate.jdbc.batch_size" value="50"/>
      <property name="hibernate.order_inserts" value="true"/>
      <property name="hibernate.order_updates" value="true"/>
    </properties>
  </persistence-unit>
  <persistence-unit name="versioned" transaction-type="RESOURCE_LOCAL">
    <class>org.eeoutbox.jpa.provider.HibernateIncrementsTest$Ticket</class>
    <exclude-unlisted-classes>true</exclude-unlisted-classes>
    <validation-mode>NONE</validation-mode>
    <properties>
      <property name="jakarta.persistence.schema-generation.database.action" value="create"/>
      <property name="hibernate.jdbc.batch_size" value="50"/>
      <property name="hibernate.order_updates" value="true"/>
    </properties>
  </persistence-unit>
  <persistence-unit name="multitenant" transaction-type="RESOURCE_LOCAL">
    <mapping-file>META-INF/outbox-orm.xml</mapping-file>
    <class>org.eeoutbox.jpa.capture.MultitenantTest$Invoice</class>
    <class>org.eeoutbox.jpa.capture.MultitenantTest$Receipt</class>
    <exclude-unlisted-classes>true</exclude-unlisted-classes>
    <validation-mode>NONE</validation-mode>
    <properties>
      <property name="eclipselink.weaving" value="false"/>
    </properties>
  </persistence-unit>
</persistence>
