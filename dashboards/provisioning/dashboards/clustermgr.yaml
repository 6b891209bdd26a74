# Grafana reads the dashboards from this directory and follows changes of the files. dashboards/README.md explains it.
apiVersion: 1

providers:
  - name: clustermgr
    type: file
    folder: clustermgr
    # The files are authoritative: changes in the browser can be exported, but not saved.
    allowUiUpdates: false
    disableDeletion: false
    updateIntervalSeconds: 30
    options:
      path: $CLUSTERMGR_DASHBOARDS
