# Your clusters; exporter.example.yaml has every key.
clusters:
  - name: prod-z0
    members: [http://10.0.0.1:9998, http://10.0.0.2:9998, http://10.0.0.3:9998]
