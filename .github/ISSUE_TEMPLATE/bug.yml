name: Bug report
description: Something is lost, repeated, stuck or misleading.
body:
  - type: markdown
    attributes:
      value: Remove passwords and payloads from what you paste. Report a vulnerability privately, as SECURITY.md says.
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
      description: Include the steps, and the log lines that begin with OUTBOX-.
    validations:
      required: true
  - type: input
    id: release
    attributes:
      label: EE Outbox
      description: The version in the log line OUTBOX-225.
    validations:
      required: true
  - type: input
    id: server
    attributes:
      label: Server and JDK
      placeholder: WildFly 39 on JDK 25, with a WAR
    validations:
      required: true
  - type: input
    id: provider
    attributes:
      label: JPA provider
      placeholder: Hibernate 6.6
    validations:
      required: true
  - type: input
    id: database
    attributes:
      label: Database
      placeholder: PostgreSQL 18, behind PgBouncer
    validations:
      required: true
  - type: input
    id: broker
    attributes:
      label: Broker and connector
      placeholder: Kafka 4 with outbox-kafka, or none
    validations:
      required: true
  - type: textarea
    id: doctor
    attributes:
      label: The output of outboxctl doctor
      render: text
  - type: textarea
    id: configuration
    attributes:
      label: Your outbox.* and mp.messaging.* settings
      render: properties
