<?xml version="1.0" encoding="UTF-8"?>
<web-fragment xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
  <name>org_eeoutbox_console</name>
  <servlet>
    <servlet-name>outbox-console</servlet-name>
    <servlet-class>org.eeoutbox.console.ConsoleServlet</servlet-class>
  </servlet>
  <servlet-mapping>
    <servlet-name>outbox-console</servlet-name>
    <url-pattern>/outbox-console/*</url-pattern>
  </servlet-mapping>
  <security-role>
    <role-name>outbox-viewer</role-name>
  </security-role>
  <security-role>
    <role-name>outbox-operator</role-name>
  </security-role>
</web-fragment>
