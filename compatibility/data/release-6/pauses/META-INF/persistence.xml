<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
  <persistence-unit name="shop">
    <jta-data-source>java:app/jdbc/shop</jta-data-source>
    <mapping-file>META-INF/outbox-orm.xml</mapping-file>
  </persistence-unit>
</persistence>
