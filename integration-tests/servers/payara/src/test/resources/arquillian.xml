<?xml version="1.0" encoding="UTF-8"?>
<arquillian xmlns="http://jboss.org/schema/arquillian" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://jboss.org/schema/arquillian http://jboss.org/schema/arquillian/arquillian_1_0.xsd">
  <!-- What is known only at run time (jar, ports, databases) is added by LabExtension. -->
  <container qualifier="payara-micro" default="true">
    <configuration>
      <!-- False would add the option nocluster, which overrides nohazelcast: Hazelcast would listen on every interface. -->
      <property name="clusterEnabled">true</property>
      <property name="randomHttpPort">false</property>
      <property name="autoBindHttp">true</property>
      <property name="startupTimeoutInSeconds">600</property>
      <property name="outputToConsole">false</property>
    </configuration>
  </container>
</arquillian>
