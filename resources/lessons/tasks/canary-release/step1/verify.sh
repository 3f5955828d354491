. /opt/orrery/lesson.sh
endpoints=$(endpoints_of shop)
# behind DEPLOYMENT COUNT
behind() {
  local count
  rolled_out "deployment/$1" "$2" || return
  count=$(pods_of "$1" | grep -cFx "$endpoints")
  [ "$count" = "$2" ] || saying "Service \`shop\` has the selector \\(.spec.selector | words), which gives it $count of the $2 pods of $1" \
    satisfies service/shop false
}
only_those() {
  local other
  other=$(grep -vFx "$(pods_of blue; pods_of green)" <<< "$endpoints" | head -1)
  [ -z "$other" ] || found "Service \`shop\` also selects pod \`$other\`, which belongs to neither Deployment" || return
  [ "$(wc -w <<< "$endpoints")" = 4 ] || found "Service \`shop\` has $(wc -w <<< "$endpoints") ready endpoints" || return
  responds shop 80
}
check 'The pod of green is behind the Service' behind green 1
check 'So are the 3 pods of blue' behind blue 3
check 'The Service responds, from these 4 pods' only_those
for name in blue green; do guard "$name keeps its image" unchanged deployments/$name ..image; done
