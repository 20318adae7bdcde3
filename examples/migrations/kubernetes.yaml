# This manifest has not been run on a cluster. The ports are Payara Micro's; WildFly serves its health checks on 9990.
# Keep --roles only if you use the database roles.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 2
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
    spec:
      terminationGracePeriodSeconds: 45
      initContainers:
        - name: migrate
          image: example/outboxctl   # a Java 17 image with outboxctl.jar
          command: [java, -jar, /outboxctl.jar, schema, migrate, --roles]
          env:
            - {name: OUTBOX_URL, value: "postgres://owner@db/shop"}
            - name: OUTBOX_PASSWORD
              valueFrom: {secretKeyRef: {name: shop, key: owner-password}}
      containers:
        - name: shop
          image: example/shop
          env:
            - {name: MP_MESSAGING_OUTGOING_ORDERS_BOOTSTRAP_SERVERS, value: "kafka:9092"}
            - name: OUTBOX_PAYLOAD_KEYS
              valueFrom: {secretKeyRef: {name: shop, key: payload-keys}}
          startupProbe:
            httpGet: {path: /health/ready, port: 8080}
            periodSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /health/live, port: 8080}
          readinessProbe:
            httpGet: {path: /health/ready, port: 8080}
