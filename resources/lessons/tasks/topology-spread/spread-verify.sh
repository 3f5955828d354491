. /opt/orrery/zones.sh
constrained() {
  strict_constraint && saying "The constraint counts the pods with $selector. The pods of web have app=web" \
    equals "$(field pods '.items[*].metadata.name' -l app=web)" pods '.items[*].metadata.name' -l "$selector"
}
check 'web enforces a skew of at most 1 between zones' constrained
check 'It has 6 ready, up-to-date replicas' rolled_out deployment/web 6
check 'Each zone has 2 of them' spread aabbcc
