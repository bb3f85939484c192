global:
  scrape_interval: 5s
rule_files:
  - ../../helm/superblock/files/rules.yml
scrape_configs:
  - job_name: superblock
    metrics_path: /actuator/prometheus
    static_configs:
      - targets:
          - slot-service:8080
          - xt-queue-service:8080
          - block-store-service:8080
          - superblock-service:8080
          - sequencer-a:8080
          - sequencer-b:8080
          - p2p-gateway:8080
          - relayer-service:8080
          - console:8080
