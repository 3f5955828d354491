. /opt/orrery/lesson.sh
client() { timeout 3 kubectl -n shop exec client -- "$@"; }
resolves() {
  local address
  address=$(field "service/$1" .spec.clusterIP -n "$2") &&
    saying "client does not get the address of Service $1 in $2" \
      prints "Address: +$address\$" client nslookup "$1.$2.svc.cluster.local"
}
others_resolve() { resolves kubernetes default && resolves kube-dns kube-system && resolves storefront shop; }
check 'client reaches storefront' saying 'A request from client to http://storefront does not get the page' \
  prints nginx client wget -q -T 1 -O - http://storefront
check 'It can find other Services too' others_resolve
