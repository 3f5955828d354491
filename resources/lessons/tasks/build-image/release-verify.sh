. /opt/orrery/site.sh
is_new() {
  local id
  id=$(image_id 1.1) || return
  [ "$id" != "$(cat /opt/orrery/first-image)" ] ||
    found 'site:1.1 is the same image as site:1.0. Save your change to index.html, and then build and push again'
}
updated() { runs_image localhost:5000/site:1.1 && rolled_out deployment/site 2; }
served() {
  updated && has_heading 'Now open' 'Opening soon' \
    'Correct it, build and push again. Then set imagePullPolicy: Always in the container, because the node keeps its copy of 1.1'
}
check 'The registry has a new image as site:1.1' is_new
check 'The Deployment has 2 ready replicas of it' updated
check 'They serve the new heading' served
guard 'The tag 1.0 is unchanged' saying 'In the registry, site:1.0 is no longer the first image. Tag and push the first image again' \
  test "$(image_id 1.0)" = "$(cat /opt/orrery/first-image)"
