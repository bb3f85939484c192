server:
  port: 8080
  compression:
    enabled: true
  # On Kubernetes, Spring Boot would otherwise trust a caller's own X-Forwarded-For header.
  forward-headers-strategy: none
superblock:
  http:
    # This is the largest body that any service takes. Each service applies its own limit too.
    max-body: 5MB
spring:
  web:
    resources:
      # With Spring Boot's usual folder, the other services in the devnet's JVM would serve the page too.
      static-locations: classpath:/page/
  cloud.gateway.server.webflux:
    enabled: true
    # A span and a timer for each forwarded request would take a tenth of the console's time.
    observability.enabled: false
    metrics.enabled: false
    httpclient:
      connect-timeout: 2000
      # Evict idle connections early: after a failover, each dead one fails a call.
      pool.max-idle-time: 5s
# These meters would show each service's address, and get new series for each HTTP method that a caller invents.
management.metrics.enable.http.client.requests: false
springdoc:
  swagger-ui:
    url: /api/v1/openapi.json
    layout: BaseLayout
# The validator warns of a deprecated annotation inside the gateway library.
logging.level.org.hibernate.validator: ERROR
