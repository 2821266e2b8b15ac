apiVersion: v2
name: quorum-vip
description: A virtual IP that is on exactly one node of a cluster, and never on two
type: application
version: 0.6.0
appVersion: 0.6.0
# The oldest whose API server takes the rules of the CRD: their library of names' formats is of 1.31, and new rules may use one from
# the next minor release on.
kubeVersion: ">=1.32.0-0"
keywords: [virtual-ip, failover, bare-metal, high-availability]
annotations:
  artifacthub.io/license: Apache-2.0
