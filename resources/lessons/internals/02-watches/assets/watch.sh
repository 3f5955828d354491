#!/bin/bash
# Usage: ./watch.sh RESOURCE_VERSION
# Watches the ConfigMaps for one second, from that version on.
kubectl get --raw "/api/v1/namespaces/default/configmaps?watch=1&timeoutSeconds=1&resourceVersion=${1:?}" |
  jq -r '"\(.type) \(.object.metadata.resourceVersion) \(.object.metadata.labels // .object.message)"'
