# Exporter, Prometheus, Alertmanager and Grafana, provisioned, on a simulated cluster that can be broken.
#   docker compose -f deploy/compose/compose.yaml up --build
# Grafana: http://127.0.0.1:3000 (admin, admin), the exporter's page: http://127.0.0.1:19998, Prometheus: http://127.0.0.1:9090.
# For your own clusters: uncomment the other command of the service exporter, and edit exporter.yaml in this directory.
name: clustermgr

volumes:
  state:

services:
  exporter:
    build: ../..
    image: clustermgr-exporter:3.0.0
    command: [demo, --clusters=3, --web.listen-address=:19998]
    # command: [--config.file=/etc/clustermgr-exporter/exporter.yaml]
    environment:
      CLUSTERMGR_EXPORTER_WEB_EXTERNAL_URL: http://127.0.0.1:19998/ # the base URL of links in alerts
      CLUSTERMGR_EXPORTER_STORAGE_PATH: /var/lib/clustermgr-exporter
    volumes:
      - state:/var/lib/clustermgr-exporter
      - ./:/etc/clustermgr-exporter:ro # a directory, because a mounted file keeps its old content if an editor replaces it
    ports: ["127.0.0.1:19998:19998"]
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    restart: unless-stopped
    # The demo reads commands that break the cluster from stdin: docker attach clustermgr-exporter-1
    stdin_open: true

  prometheus:
    image: prom/prometheus:v3.5.0
    command:
      - --config.file=/etc/prometheus/prometheus.yaml
      - --web.enable-lifecycle
    volumes:
      - ./:/etc/prometheus:ro
      - ../../alerts:/alerts:ro
    ports: ["127.0.0.1:9090:9090"]
    restart: unless-stopped

  alertmanager:
    image: prom/alertmanager:v0.28.1
    command: [--config.file=/etc/alertmanager/alertmanager.yaml]
    volumes:
      - ./:/etc/alertmanager:ro
    ports: ["127.0.0.1:9093:9093"]
    restart: unless-stopped

  grafana:
    image: grafana/grafana:12.1.1
    environment:
      PROMETHEUS_URL: http://prometheus:9090
      CLUSTERMGR_DASHBOARDS: /var/lib/grafana/clustermgr
    volumes:
      - ../../dashboards/provisioning:/etc/grafana/provisioning:ro
      - ../../dashboards:/var/lib/grafana/clustermgr:ro
    ports: ["127.0.0.1:3000:3000"]
    restart: unless-stopped
