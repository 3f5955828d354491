. /opt/orrery/lesson.sh
cordoned() {
  equals true node/controlplane .spec.unschedulable && return
  ! equals true node/node01 .spec.unschedulable ||
    found 'Node `node01` is cordoned instead. Run `kubectl uncordon node01`, and drain `controlplane`' || return
  found 'Node `controlplane` still accepts new pods. Run `kubectl drain` with its name'
}
staying='.metadata.ownerReferences[0].kind | IN("DaemonSet", "Node")'
check 'controlplane is cordoned' cordoned
check 'Only static pods and those of DaemonSets are left' \
  saying 'Node `controlplane` still runs \([.items[] | select('"$staying"' | not) | "`\(.metadata.name)`"] | words). Drain it with both flags, and wait until the command ends' \
  satisfies pods "all(.items[]; $staying)" --all-namespaces --field-selector spec.nodeName=controlplane
