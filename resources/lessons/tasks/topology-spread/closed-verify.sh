. /opt/orrery/zones.sh
constrained() {
  strict_constraint && saying "The constraint counts the pods with $selector. The pods of web have app=web" \
    prints . field pods '.items[*].metadata.name' -l "app=web,$selector"
}
all_run() {
  rolled_out deployment/web 6 || { conforms deployment/web 'pod | must(.affinity or any(.topologySpreadConstraints[]?; .nodeTaintsPolicy == "Honor");
    "has nodeTaintsPolicy \(.topologySpreadConstraints[0].nodeTaintsPolicy // "Ignore"), so the closed zone still counts")' && rolled_out deployment/web 6; }
}
check 'web has 6 ready, up-to-date replicas' all_run
check 'Zones a and b have 3 each' spread aaabbb
guard 'web still enforces a skew of at most 1 between zones' constrained
guard 'The nodes are unchanged' saying 'The labels or settings of a node have changed' \
  unchanged nodes '.items[*].metadata.labels} {.items[*].spec.unschedulable'
