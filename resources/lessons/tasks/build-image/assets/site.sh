. /opt/orrery/lesson.sh

# Prints the ID of the registry's image with this tag.
image_id() {
  curl -fsS -m 2 "localhost:5000/v2/site/manifests/$1" \
    -H 'Accept: application/vnd.oci.image.manifest.v1+json, application/vnd.docker.distribution.manifest.v2+json' |
    jq -er .config.digest || found "The registry has no site:$1 yet. It gets one when you push localhost:5000/site:$1"
}

# runs_image IMAGE
runs_image() {
  saying "Deployment site has the image \\(.spec.template.spec.containers[0].image). Change it with kubectl set image deployment/site '*=$1'" \
    satisfies deployment/site "(.spec.template.spec.containers[0].image | split(\"@\")[0]) == \"$1\""
}

# has_heading TEXT OLD_TEXT ADVICE: a pod of site serves the one text, and not the other.
has_heading() {
  local selector address page
  field deployment/site .kind || return
  selector=$(selector_of deployment/site)
  address=$(field pods '.items[0].status.podIP' -l "$selector")
  [ -n "$address" ] && page=$(curl -fsS -m 1 "http://$address") || found 'No pod of site serves a page yet' || return
  [[ $page == *"$1"* && $page != *"$2"* ]] ||
    found "The page has the heading \"$(sed -n 's,.*<h1>\(.*\)</h1>.*,\1,p' <<< "$page" | head -1)\". $3"
}
