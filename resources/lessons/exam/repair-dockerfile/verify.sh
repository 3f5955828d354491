. /opt/orrery/lesson.sh
# in_image IMAGE SCRIPT
in_image() { docker inspect "$1" > /dev/null && docker run --rm --entrypoint sh "$1" -c "$2"; }
# What a build without arguments gives.
defaults=$({
  docker inspect badge:2 > /dev/null && docker build -t badge-default badge 2>&1 &&
    in_image badge-default 'echo "file=$(cat /srv/site/edition.txt)"; echo "variable=$EDITION"'
  docker rmi badge-default > /dev/null
} 2>/dev/null)
by_default() { grep -Eq -- "$1" <<< "$defaults" || found "A build without arguments $2"; }
follows_argument() {
  prints '^{{param.edition}}$' in_image badge:2 'cat /srv/site/edition.txt' &&
    by_default '^file=community$' 'does not write community to edition.txt'
}
has_variable() {
  prints '^{{param.edition}}$' in_image badge:2 'echo "$EDITION"' &&
    by_default '^variable=community$' 'does not set EDITION to community'
}
is_served() {
  prints '^true$' docker inspect -f '{{.State.Running}}' badge &&
    prints '^{{param.edition}}$' curl -fsS -m 1 localhost:{{param.port}}/edition.txt
}
{{#hard}}
base_is_argument() {
  local output
  by_default '\] FROM .*busybox:1\.36$' 'does not start from busybox:1.36' || return
  output=$(docker build --build-arg BASE=1.37 -t badge-default badge 2>&1) && docker rmi badge-default
  grep -Eq '\] FROM .*busybox:1\.37$' <<< "$output" || found 'A build with BASE=1.37 does not start from busybox:1.37'
}
{{/hard}}
untouched() { md5sum -c /opt/orrery/sources && { [ ! -x badge/start.sh ] || found 'The mode of start.sh has changed'; }; }
check 'The build writes its argument to edition.txt, or the default' follows_argument
check 'Containers have the variable EDITION' has_variable
check 'They run as user {{param.uid}}, who can write to the cache and not to the site' \
  saying 'The image is missing, or has another user or other permissions' in_image badge:2 \
  '[ "$(id -u)" = {{param.uid}} ] && touch /srv/cache/new && [ -d /srv/site ] && ! touch /srv/site/new'
check 'The container badge answers on port {{param.port}}' is_served
{{#hard}}
check 'The tag of the base comes from the argument BASE' base_is_argument
{{/hard}}
guard 'The other source files are unchanged' untouched
