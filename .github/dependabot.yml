version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    commit-message:
      prefix: Build
    groups:
      patches:
        update-types: [patch]
    # The libraries compile against the oldest APIs that a supported server has.
    ignore:
      - dependency-name: "jakarta.*"
      - dependency-name: "org.eclipse.microprofile*"
      - dependency-name: "io.opentelemetry:*"
      - dependency-name: "org.eeoutbox:*"
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    commit-message:
      prefix: CI
