outbox:
  channels:
    - audit
    - billing
quarkus:
  kafka:
    devservices:
      enabled: false
  otel:
    exporter:
      otlp:
        enabled: false
