#!/bin/bash
# Usage: ./leader.sh [LEASE]
# Prints the node of a Lease's holder, whose identity is NODE_ID.
kubectl -n kube-system get lease "${1:-kube-scheduler}" -o jsonpath='{.spec.holderIdentity}{"\n"}' | cut -d_ -f1
