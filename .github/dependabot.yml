version: 2
updates:
  - package-ecosystem: nuget
    directory: /
    schedule: { interval: monthly }
    groups: { nuget: { patterns: ["*"] } }
  - package-ecosystem: npm
    directories: [/tests/dashboards-drawn, /tests/manifests, /tests/web]
    schedule: { interval: monthly }
    groups: { npm: { patterns: ["*"] } }
  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: monthly }
    groups: { actions: { patterns: ["*"] } }
