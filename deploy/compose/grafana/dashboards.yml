apiVersion: 1
providers:
  - name: superblock
    folder: Superblock
    type: file
    options:
      path: /var/lib/grafana/dashboards
