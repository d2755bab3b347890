apiVersion: v2
name: jangada
description: Scheduled backups for one Kubernetes cluster or a fleet, with optional recorders and a web UI
type: application
# Packaging replaces both with the version of the build.
version: 2.0.0
appVersion: 2.0.0
# For the time zone and the failure policy of Jobs.
kubeVersion: ">=1.27.0-0"
keywords: [backup, etcd, disaster-recovery]
annotations:
  licenses: Apache-2.0
