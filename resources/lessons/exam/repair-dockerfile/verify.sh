. /opt/orrery/lesson.sh
# in_image IMAGE SCRIPT
in_image() { docker inspect "$1" > /dev/null && docker run --rm --entrypoint sh "$1" -c "$2"; }
follows_argument() {
  prints '^{{param.edition}}$' in_image badge:2 'cat /srv/site/edition.txt' &&
    docker build -q -t badge-default badge || return 1
  local edition
  edition=$(in_image badge-default 'cat /srv/site/edition.txt')
  docker rmi badge-default
  [ "$edition" = community ]
}
is_served() {
  prints '^true$' docker inspect -f '{{.State.Running}}' badge &&
    prints '^{{param.edition}}$' curl -fsS -m 1 localhost:{{param.port}}/edition.txt
}
{{#hard}}
base_is_argument() {
  prints '^ARG .*BASE="?1\.36"?( |$)' sed '/^FROM/,$d' badge/Dockerfile &&
    grep -E '^FROM .*busybox:\$\{?BASE' badge/Dockerfile && docker inspect badge:2
}
{{/hard}}
check 'The build writes its argument to edition.txt, or the default' follows_argument
check 'Containers have the variable EDITION' prints '^{{param.edition}}$' in_image badge:2 'echo "$EDITION"'
check 'They run as user {{param.uid}}, who can write to the cache and not to the site' in_image badge:2 \
  '[ "$(id -u)" = {{param.uid}} ] && touch /srv/cache/new && [ -d /srv/site ] && ! touch /srv/site/new'
check 'The container badge answers on port {{param.port}}' is_served
{{#hard}}
check 'The tag of the base comes from the argument BASE' base_is_argument
{{/hard}}
guard 'The other source files are unchanged' md5sum -c /opt/orrery/sources
