. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'The controller has seen the new label' \
  saying '\(if .items == [] then "No pod has the label app=debug" else "Choose Step" end)' \
  satisfies pods 'any(.items[]; .metadata.ownerReferences | length == 0)' -l app=debug
