clusters:
  - name: "clustermgr"
    members:
      - "http://10.0.0.1:9998"
      - "http://10.0.0.2:9998"
      - "http://10.0.0.3:9998"
    # access: [http://ACCESS:9500] # shows the errors of clients
rules_file: clustermgr.rules.yaml # the same rules as in Prometheus
