apiVersion: v2
name: clustermgr-exporter
description: Prometheus exporter for the CubeFS blobstore clustermgr, with alert rules and Grafana dashboards
type: application
version: 3.0.0
appVersion: 3.0.0
keywords: [cubefs, blobstore, prometheus, exporter]
