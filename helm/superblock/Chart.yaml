apiVersion: v2
name: superblock
description: A Superblock network, cross-rollup transactions for rollups that share a publisher.
type: application
version: 0.2.0
appVersion: 0.2.0
kubeVersion: ">=1.28.0-0"
keywords: [ethereum, rollup, kafka, sequencer]
