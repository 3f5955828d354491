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
check 'client can find other Services too' others_resolve
# The upstream server knows no such name, and says so. A server that cannot ask it fails instead.
forwards() {
  local server
  for server in $(field endpointslices '.items[*].endpoints[?(@.conditions.ready==true)].addresses[0]' \
    -n kube-system -l kubernetes.io/service-name=kube-dns); do
    ! dig +time=1 +tries=1 "@$server" outside.test | grep -Eq 'status: (SERVFAIL|REFUSED)' ||
      found 'A lookup of a name outside the cluster fails' || return
  done
}
guard 'Names outside the cluster are still looked up' forwards
