. /opt/orrery/lesson.sh
image_id() {
  curl -fsS -m 2 "localhost:5000/v2/site/manifests/$1" \
    -H 'Accept: application/vnd.oci.image.manifest.v1+json, application/vnd.docker.distribution.manifest.v2+json' |
    jq -er .config.digest || found "The registry has no site:$1"
}
is_new() {
  local id
  id=$(image_id 1.1) || return
  [ "$id" != "$(cat /opt/orrery/first-image)" ] || found 'site:1.1 is the same image as the first site:1.0'
}
updated() {
  prints '^localhost:5000/site:1\.1(@|$)' field deployment/site '.spec.template.spec.containers[0].image' &&
    rolled_out deployment/site 2
}
served() {
  local address
  address=$(field pods '.items[0].status.podIP' -l "$(selector_of deployment/site)")
  [ -n "$address" ] || found 'site has no running pod' || return
  curl -fsS -m 1 "http://$address"
}
archived() {
  local id
  id=$(image_id 1.1) || return
  [ -f /root/site-1.1.tar ] || found 'The file /root/site-1.1.tar does not exist' || return
  saying 'It is not an archive of that image' prints "${id#sha256:}" tar -tf /root/site-1.1.tar
}
check 'The registry has a new image as site:1.1' is_new
check 'The Deployment has 2 ready replicas of it' updated
new_heading() { prints 'Now open' served && not prints 'Opening soon' served; }
check 'They serve the new heading' new_heading
check '/root/site-1.1.tar is an archive of that image' archived
guard 'The tag 1.0 is unchanged' saying 'In the registry, site:1.0 is no longer the first image' \
  test "$(image_id 1.0)" = "$(cat /opt/orrery/first-image)"
