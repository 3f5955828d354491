. /opt/orrery/lesson.sh
works() {
  saying 'The pods run \([.items[] | select(.metadata.deletionTimestamp == null).spec.containers[0].image]
    | unique | words)' \
    satisfies pods '[.items[] | select(.metadata.deletionTimestamp == null) | .spec.containers[0].image]
    | length > 0 and all(. == "registry.example/shop/storefront:1.4")' -n shop -l app=storefront &&
    saying 'New pods would run \(.spec.template.spec.containers[0].image)' \
      equals registry.example/shop/storefront:1.4 deployment/storefront \
      '.spec.template.spec.containers[0].image' -n shop
}
check 'Every pod of storefront runs a release that works' works
check 'The rollout is complete, with 6 ready replicas' rolled_out deployment/storefront 6 -n shop
guard 'The Deployment is not paused' saying 'Its rollouts are paused' \
  not equals true deployment/storefront .spec.paused -n shop
guard 'The Service selects the pods of every revision' saying 'It selects \(.spec.selector | words)' \
  satisfies service/storefront '.spec.selector == {app: "storefront"}' -n shop
