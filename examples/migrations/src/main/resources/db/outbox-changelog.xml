<?xml version="1.0" encoding="UTF-8"?>
<databaseChangeLog xmlns="http://www.liquibase.org/xml/ns/dbchangelog"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://www.liquibase.org/xml/ns/dbchangelog http://www.liquibase.org/xml/ns/dbchangelog/dbchangelog-latest.xsd">

  <!-- The scripts are read from outbox-jpa's jar. The preconditions skip versions that are already installed. -->
  <property name="outbox.ddl" value="META-INF/outbox/ddl/postgresql" dbms="postgresql"/>
  <property name="outbox.ddl" value="META-INF/outbox/ddl/mariadb" dbms="mariadb"/>
  <property name="outbox.ddl" value="META-INF/outbox/ddl/mysql" dbms="mysql"/>
  <property name="outbox.ddl" value="META-INF/outbox/ddl/h2" dbms="h2"/>

  <changeSet id="outbox-1" author="eeoutbox">
    <preConditions onFail="MARK_RAN">
      <not>
        <tableExists tableName="outbox_schema"/>
      </not>
    </preConditions>
    <sqlFile path="${outbox.ddl}/v1.sql" encoding="UTF-8" stripComments="true"/>
  </changeSet>

  <changeSet id="outbox-2" author="eeoutbox">
    <preConditions onFail="MARK_RAN">
      <sqlCheck expectedResult="0">SELECT COUNT(*) FROM outbox_schema WHERE version = 2</sqlCheck>
    </preConditions>
    <sqlFile path="${outbox.ddl}/v2.sql" encoding="UTF-8" stripComments="true"/>
  </changeSet>

  <changeSet id="outbox-3" author="eeoutbox">
    <preConditions onFail="MARK_RAN">
      <sqlCheck expectedResult="0">SELECT COUNT(*) FROM outbox_schema WHERE version = 3</sqlCheck>
    </preConditions>
    <sqlFile path="${outbox.ddl}/v3.sql" encoding="UTF-8" stripComments="true"/>
  </changeSet>

  <changeSet id="outbox-4" author="eeoutbox">
    <preConditions onFail="MARK_RAN">
      <sqlCheck expectedResult="0">SELECT COUNT(*) FROM outbox_schema WHERE version = 4</sqlCheck>
    </preConditions>
    <sqlFile path="${outbox.ddl}/v4.sql" encoding="UTF-8" stripComments="true"/>
  </changeSet>

  <changeSet id="outbox-5" author="eeoutbox">
    <preConditions onFail="MARK_RAN">
      <sqlCheck expectedResult="0">SELECT COUNT(*) FROM outbox_schema WHERE version = 5</sqlCheck>
    </preConditions>
    <sqlFile path="${outbox.ddl}/v5.sql" encoding="UTF-8" stripComments="true"/>
  </changeSet>

  <changeSet id="outbox-6" author="eeoutbox">
    <preConditions onFail="MARK_RAN">
      <sqlCheck expectedResult="0">SELECT COUNT(*) FROM outbox_schema WHERE version = 6</sqlCheck>
    </preConditions>
    <sqlFile path="${outbox.ddl}/v6.sql" encoding="UTF-8" stripComments="true"/>
  </changeSet>

  <changeSet id="outbox-7" author="eeoutbox">
    <preConditions onFail="MARK_RAN">
      <sqlCheck expectedResult="0">SELECT COUNT(*) FROM outbox_schema WHERE version = 7</sqlCheck>
    </preConditions>
    <sqlFile path="${outbox.ddl}/v7.sql" encoding="UTF-8" stripComments="true"/>
  </changeSet>

  <changeSet id="outbox-8" author="eeoutbox">
    <preConditions onFail="MARK_RAN">
      <sqlCheck expectedResult="0">SELECT COUNT(*) FROM outbox_schema WHERE version = 8</sqlCheck>
    </preConditions>
    <sqlFile path="${outbox.ddl}/v8.sql" encoding="UTF-8" stripComments="true"/>
  </changeSet>

  <changeSet id="outbox-9" author="eeoutbox">
    <preConditions onFail="MARK_RAN">
      <sqlCheck expectedResult="0">SELECT COUNT(*) FROM outbox_schema WHERE version = 9</sqlCheck>
    </preConditions>
    <sqlFile path="${outbox.ddl}/v9.sql" encoding="UTF-8" stripComments="true"/>
  </changeSet>

  <changeSet id="outbox-10" author="eeoutbox">
    <preConditions onFail="MARK_RAN">
      <sqlCheck expectedResult="0">SELECT COUNT(*) FROM outbox_schema WHERE version = 10</sqlCheck>
    </preConditions>
    <sqlFile path="${outbox.ddl}/v10.sql" encoding="UTF-8" stripComments="true"/>
  </changeSet>

  <changeSet id="outbox-11" author="eeoutbox">
    <preConditions onFail="MARK_RAN">
      <sqlCheck expectedResult="0">SELECT COUNT(*) FROM outbox_schema WHERE version = 11</sqlCheck>
    </preConditions>
    <sqlFile path="${outbox.ddl}/v11.sql" encoding="UTF-8" stripComments="true"/>
  </changeSet>

  <!-- Keep these last, so that the roles get their privileges on new tables. Remove them if you use no roles. -->
  <changeSet id="outbox-roles-postgresql" author="eeoutbox" dbms="postgresql" runAlways="true" runOnChange="true">
    <sqlFile path="${outbox.ddl}/roles.sql" encoding="UTF-8" stripComments="false" splitStatements="false"/>
  </changeSet>

  <changeSet id="outbox-roles" author="eeoutbox" dbms="mariadb,mysql" runAlways="true" runOnChange="true">
    <sqlFile path="${outbox.ddl}/roles.sql" encoding="UTF-8" stripComments="true"/>
  </changeSet>
</databaseChangeLog>
