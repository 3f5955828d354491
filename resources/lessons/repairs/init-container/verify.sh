. /opt/orrery/lesson.sh
init() { field deployment/storefront ".spec.template.spec.initContainers[0].$1" -n shop; }
waits() {
  local host
  prints '^until wget [^;|]*; do sleep [0-9]+; done$' init 'command[2]' ||
    found 'New pods would start without waiting for the back end' || return 1
  host=$(init 'command[2]' | sed -E 's|.*http://([a-z0-9-]+).*|\1|')
  backs backend "$host" -n shop || found 'What new pods wait for does not lead to the Deployment backend'
}
check 'Deployment storefront has 2 ready, up-to-date replicas' rolled_out deployment/storefront 2 -n shop
check 'Service storefront responds on port 80' serves nginx storefront 80 storefront -n shop
check 'New pods wait for the back end, and find it' waits
