# The thresholds that rules.set can change: the same as those of `clustermgr-exporter rules --set`, which
# tests/manifests/chart.mjs verifies. In the alert's expression, a comment such as "# threshold: days" follows the number.
WritableSpaceCritical:
  share: { min: 0.001, max: 0.5 }
  days: { min: 0.1, max: 30 }
RepairStalled:
  seconds: { min: 60, max: 604800 }
DropStalled:
  seconds: { min: 60, max: 604800 }
WritableSpaceRunway:
  days: { min: 1, max: 365 }
  share: { min: 0.01, max: 1 }
IdcBottleneck:
  share: { min: 0.001, max: 0.5 }
PeerLagging:
  entries: { min: 1, max: 1000000000, whole: true }
LearnerStuck:
  entries: { min: 1, max: 1000000000, whole: true }
TermChurn:
  elections: { min: 2, max: 1000, whole: true }
CertificateExpires:
  days: { min: 0.1, max: 365 }
ExporterCertificateExpires:
  days: { min: 0.1, max: 365 }
ExporterAbsent:
  clusters: { min: 3, max: 100000, whole: true }
ClientsSlow:
  seconds: { min: 0.01, max: 5 }
StaleData:
  seconds: { min: 60, max: 86400 }
