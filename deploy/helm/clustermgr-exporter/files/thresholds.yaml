# The thresholds that rules.set can change: the same as those of `clustermgr-exporter rules --set`, which
# tests/manifests/chart.mjs verifies. A threshold is the number between the texts `before` and `after` in the alert's
# expression. Without `after`, the number ends its line.
LeaderFlapping:
  share: { before: "bool[10m]) > ", min: 0.05, max: 0.9 }
BrokenInTwoIdcs:
  idcs: { before: ":count >= ", min: 2, max: 10, whole: true }
ExpiredSurge:
  share: { before: ">= ", min: 0.01, max: 1 }
WritableSpaceCritical:
  share: { before: " < ", min: 0.001, max: 0.5 }
  days: { before: "< ", after: " * 86400", min: 0.1, max: 30 }
RepairStalled:
  seconds: { before: ") > ", min: 60, max: 604800 }
DropStalled:
  seconds: { before: ") > ", min: 60, max: 604800 }
WritableSpaceRunway:
  days: { before: "< ", after: " * 86400", min: 1, max: 365 }
  share: { before: "writable:ratio < ", min: 0.01, max: 1 }
IdcBottleneck:
  share: { before: "chunks_usable:ratio < ", min: 0.001, max: 0.5 }
PeerLagging:
  entries: { before: "[1m])) > ", min: 1, max: 1000000000, whole: true }
LearnerStuck:
  entries: { before: "[1m])) > ", min: 1, max: 1000000000, whole: true }
TermChurn:
  elections: { before: "[15m]) >= ", after: ",", min: 2, max: 1000, whole: true }
CertificateExpires:
  days: { before: "< ", after: " * 86400", min: 0.1, max: 365 }
ExporterCertificateExpires:
  days: { before: "< ", after: " * 86400", min: 0.1, max: 365 }
ExporterAbsent:
  clusters: { before: ":count > ", min: 3, max: 100000, whole: true }
StaleData:
  seconds: { before: "[1m])) > ", min: 60, max: 86400 }
