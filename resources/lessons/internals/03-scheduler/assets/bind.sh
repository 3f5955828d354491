#!/bin/bash
# Usage: ./bind.sh POD NODE
# Sends the request with which the scheduler places a pod.
kubectl create --raw "/api/v1/namespaces/default/pods/${1:?}/binding" -f - >/dev/null <<END && echo "pod/$1 bound to $2"
{"apiVersion": "v1", "kind": "Binding", "metadata": {"name": "$1"}, "target": {"kind": "Node", "name": "${2:?}"}}
END
