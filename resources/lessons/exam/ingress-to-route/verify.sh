. /opt/orrery/lesson.sh
show_expected
ns={{param.ns}}
address=$(field gateway/main '.status.addresses[0].value' -n $ns 2>/dev/null)
get() { curl -sS -m 1 -H 'Host: listen.example.org' "http://$address$1" "${@:2}"; }
# count SERVICE [CURL FLAGS]: how many of 10 requests it answers. The controller applies weights in turn.
count() { for _ in {1..10}; do get /shows "${@:2}"; done | grep -c "^$1 "; }
answers=$(get /shows 2>/dev/null)
get_shows() { echo "$answers"; }
routed() { yields_match 'A request for /shows' '^web' 'an answer from web or its canary' get_shows; }
has_paths() {
  routed && yields_match 'A request for /feed' '^feed /feed ' 'feed to get /feed' get /feed &&
    yields_match 'A request for /feed/7' '^{{param.path.below}}(-next)? /feed/7 ' '{{param.path.below}} to get /feed/7' get /feed/7 &&
    yields 'A request for another host' 404 curl -sS -m 1 -o /dev/null -w '%{http_code}' -H 'Host: other.example.org' "http://$address/"
}
# answers_of SERVICE COUNT [CURL FLAGS]
answers_of() {
  local answered=$(count "$1" "${@:3}")
  ((answered == $2)) || found "$1 answers $answered of 10 requests${4:+ with $4}; expected $2"
}
is_split() { routed && answers_of web-next $(({{param.canary.weight}} / 10)) && answers_of web $(({{param.canary.rest}} / 10)); }
always() {
  routed && answers_of web-next 10 -H '{{param.header}}: always' &&
    yields_match 'A request for /feed with that header' '^feed ' 'an answer from feed' get /feed -H '{{param.header}}: always'
}
replaced() { routed && conforms ingresses 'want("Ingresses"; [.items[].metadata.name]; [])' -n $ns; }
{{#hard}}
never() { routed && answers_of web 10 -H '{{param.header}}: never'; }
rewrites_host() {
  yields_match 'A request for /feed' ' feed\.internal$' 'the host feed.internal' get /feed &&
    yields_match 'A request for /shows' ' listen\.example\.org$' 'the host listen.example.org' get_shows
}
{{/hard}}
check 'The host and its paths lead to the same Services' has_paths
check 'The canary gets {{param.canary.weight}}% of the requests' is_split
check '{{param.header}}: always chooses the canary' always
check 'A route has replaced the Ingresses' replaced
{{#hard}}
check '{{param.header}}: never avoids the canary' never
check 'Only feed receives the host feed.internal' rewrites_host
{{/hard}}
guard 'The Gateway is unchanged' unchanged gateway/main .spec -n $ns
