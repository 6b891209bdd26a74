name: Bug report
description: A wrong number, a missed or false alert, or anything else that does not work
body:
  - type: textarea
    id: what
    attributes:
      label: What happened, and what did you expect?
      description: Say what the cluster was doing, and which version of CubeFS it runs.
    validations: { required: true }
  - type: input
    id: version
    attributes:
      label: Output of `clustermgr-exporter version`
    validations: { required: true }
  - type: textarea
    id: doctor
    attributes:
      label: Output of `clustermgr-exporter doctor --config.file=CONFIG`
      description: It names your hosts. Replace what must not become public.
      render: text
