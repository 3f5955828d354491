#!/bin/bash
. /opt/orrery/lesson.sh

# `found` fails, and says why under the line of the checklist. Helpers such as `field` do that by themselves.
three_ready() {
  local ready
  ready=$(field deployment/web .status.readyReplicas) || return
  [ "$ready" = 3 ] || found "Ready replicas of web: ${ready:-0}"
}
check 'web has 3 ready replicas' three_ready
