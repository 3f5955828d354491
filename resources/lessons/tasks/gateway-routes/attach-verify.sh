. /opt/orrery/shop.sh
reaches_stable() {
  [ "$(curl -s -m 1 -H 'Host: shop.example.com' "http://$address/")" = stable ] || split 1 0 /
}
check 'shop.example.com reaches stable' reaches_stable
guard 'Other hosts get 404' other_hosts
