<?xml version="1.0" encoding="UTF-8"?>
<!-- As for production: another database, and no schema generation. -->
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
  <persistence-unit name="shop">
    <provider>org.eclipse.persistence.jpa.PersistenceProvider</provider>
    <jta-data-source>java:app/jdbc/shop</jta-data-source>
    <mapping-file>META-INF/outbox-orm.xml</mapping-file>
    <properties>
      <property name="eclipselink.target-database" value="PostgreSQL"/>
      <property name="hibernate.dialect" value="org.hibernate.dialect.MySQLDialect"/>
      <property name="hibernate.hbm2ddl.auto" value="validate"/>
    </properties>
  </persistence-unit>
</persistence>
