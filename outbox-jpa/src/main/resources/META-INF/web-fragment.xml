<?xml version="1.0" encoding="UTF-8"?>
<!-- Some servers know no role that no application has declared. -->
<web-fragment xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
  <name>org_eeoutbox_jpa</name>
  <security-role>
    <role-name>outbox-operator</role-name>
  </security-role>
  <security-role>
    <role-name>outbox-viewer</role-name>
  </security-role>
</web-fragment>
