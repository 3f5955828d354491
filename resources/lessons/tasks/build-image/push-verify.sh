. /opt/orrery/site.sh
is_site() {
  local id tool name again='Tag site:1.0 as localhost:5000/site:1.0, and push again'
  id=$(image_id 1.0) || return
  for tool in docker podman; do
    for name in site:1.0 localhost:5000/site:1.0; do
      [[ $($tool inspect $name | jq -r '.[0].Id') == *"${id#sha256:}" ]] || continue
      $tool run --rm --entrypoint sh $name -c 'grep "Opening soon" /usr/share/nginx/html/index.html' ||
        found "The pushed image does not have your page. $again" || return
      ! $tool run --rm --entrypoint sh $name -c 'grep -r DEPLOY_TOKEN /usr/share/nginx/html' ||
        found "The pushed image has the token. $again"
      return
    done
  done
  found "The registry has another image under that name. $again"
}
check 'The registry has site:1.0' image_id 1.0
check 'It is the image of your site' is_site
