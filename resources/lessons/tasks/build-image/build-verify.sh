. /opt/orrery/lesson.sh
tool=docker
docker inspect site:1.0 >/dev/null 2>&1 || tool=podman
# inside SENTENCE SCRIPT
inside() {
  $tool inspect site:1.0 >/dev/null || found 'There is no image site:1.0' || return
  $tool run --rm --entrypoint sh site:1.0 -c "$2" || found "$1"
}
no_token() {
  local work layer status=0
  work=$(mktemp -d)
  $tool save site:1.0 | tar -xC "$work" || found 'There is no image site:1.0' || status=1
  for layer in $(jq -r '.[0].Layers[]' "$work/manifest.json"); do
    if tar -xOf "$work/$layer" | grep -aEq 'DEPLOY_TOKEN|practice-only'; then found 'A layer holds DEPLOY_TOKEN' || status=1; fi
  done
  rm -r "$work"
  return $status
}
check 'site:1.0 is based on the Alpine build of nginx 1.27' \
  prints 'nginx/1\.27' inside 'It is not based on Alpine, or has no nginx' \
  'test -f /etc/alpine-release && nginx -v 2>&1'
check 'It has both files of the site' \
  inside 'index.html or style.css is missing from /usr/share/nginx/html, or has other content' \
  'cd /usr/share/nginx/html && grep "Opening soon" index.html && grep teal style.css'
check 'No layer has the token' no_token
check '/root/site/Dockerfile exists' test -s /root/site/Dockerfile
