#!/bin/bash
# Usage: ./member.sh stop|start NODE
# Moves the node's etcd manifest, and waits until its kubelet has followed.
case $1 in
  stop) from=manifests to=. wanted=0 ;;
  start) from=. to=manifests wanted=1 ;;
  *) echo 'Usage: ./member.sh stop|start NODE' >&2; exit 2 ;;
esac
ssh "${2:?}" "cd /etc/kubernetes; [ -e $to/etcd.yaml ] || mv $from/etcd.yaml $to/" || exit
until [ "$(ssh "$2" crictl ps -q --name etcd | wc -l)" = $wanted ]; do sleep 1; done
