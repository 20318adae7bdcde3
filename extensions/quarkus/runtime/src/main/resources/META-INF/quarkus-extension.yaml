name: "EE Outbox"
description: "${project.description}"
artifact: "org.eeoutbox:outbox-quarkus::jar:${project.version}"
metadata:
  keywords: ["outbox", "inbox", "kafka", "cdi"]
  categories: ["messaging"]
  built-with-quarkus-core: "${quarkus.version}"
