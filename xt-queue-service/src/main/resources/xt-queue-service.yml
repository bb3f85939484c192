server:
  port: 8082
superblock:
  identity:
    sender: xt-queue-service/${HOSTNAME:xt-queue-1}
  http:
    # 128 KiB of transactions are twice as long in hex.
    max-body: 512KB
spring:
  r2dbc:
    properties:
      forceBinary: true
      # The tables can grow by thousands of rows a second. A plan cached while they were small would scan them whole.
      options: plan_cache_mode=force_custom_plan;random_page_cost=1.1;jit=off
