. /opt/orrery/lesson.sh
tool=docker
docker inspect site:1.0 >/dev/null 2>&1 || tool=podman
built() {
  local other
  $tool inspect site:1.0 >/dev/null && return
  other=$(docker images --format '{{.Repository}}:{{.Tag}}' | grep -m1 site)
  found "There is no image site:1.0 yet${other:+, but there is $other. Build again with -t site:1.0}"
}
# inside SENTENCE SCRIPT
inside() { built && { $tool run --rm --entrypoint sh site:1.0 -c "$2" || found "$1"; }; }
has_files() {
  inside 'In site:1.0, /usr/share/nginx/html/index.html is not your page. Correct COPY, and build again' \
    'grep "Opening soon" /usr/share/nginx/html/index.html' &&
    inside 'In site:1.0, /usr/share/nginx/html/style.css is missing or changed. Correct COPY, and build again' \
      'grep teal /usr/share/nginx/html/style.css'
}
no_token() {
  local work layer status=0
  built || return
  work=$(mktemp -d)
  $tool save site:1.0 | tar -xC "$work" || found 'The image site:1.0 cannot be read' || status=1
  for layer in $(jq -r '.[0].Layers[]' "$work/manifest.json"); do
    if tar -xOf "$work/$layer" | grep -aEq 'DEPLOY_TOKEN|practice-only'; then
      found 'A layer of site:1.0 holds the token from .env. Copy only index.html and style.css, and build again' || status=1
    fi
  done
  rm -r "$work"
  return $status
}
check 'site:1.0 is based on the Alpine build of nginx 1.27' \
  inside 'site:1.0 has another base image. Write FROM nginx:1.27-alpine, and build again' \
  'test -f /etc/alpine-release && nginx -v 2>&1 | grep -F nginx/1.27'
check 'It has both files of the site' has_files
check 'No layer has the token' no_token
guard '/root/site/Dockerfile exists' test -s /root/site/Dockerfile
