. /opt/orrery/lesson.sh
endpoints=$(endpoints_of shop)
check 'green has 3 ready replicas' rolled_out deployment/green 3
switched() {
  local green
  green=$(pods_of green | grep -cFx "$endpoints")
  [ "$endpoints" = "$(pods_of green)" ] ||
    saying "Service \`shop\` has the selector \\(.spec.selector | words). Of its $(wc -w <<< "$endpoints") ready endpoints, green has $green" \
      satisfies service/shop false || return
  prints 'It works' responds shop 80
}
check 'The Service responds, only from those pods' switched
check 'blue still has 3 ready replicas' rolled_out deployment/blue 3
for name in blue green; do guard "$name keeps its image" unchanged deployments/$name ..image; done
