. /opt/orrery/lesson.sh
ns={{param.ns}}
address=$(field gateway/main '.status.addresses[0].value' -n $ns 2>/dev/null)
get() { curl -s -m 1 -H 'Host: listen.example.org' "http://$address$1" "${@:2}"; }
# count SERVICE [CURL FLAGS]: how many of 10 requests it answers. The controller applies weights in turn.
count() { for _ in {1..10}; do get /shows "${@:2}"; done | grep -c "^$1 "; }
answers=$(get /shows 2>/dev/null)
routed() { [[ $answers == web* ]]; }
has_paths() {
  routed && prints '^feed /feed ' get /feed && prints '^{{param.path.below}}(-next)? /feed/7 ' get /feed/7 &&
    prints '^404$' curl -s -m 1 -o /dev/null -w '%{http_code}' -H 'Host: other.example.org' "http://$address/"
}
is_split() { routed && (($(count web-next) * 10 == {{param.canary.weight}} && $(count web) * 10 == {{param.canary.rest}})); }
always() {
  routed && (($(count web-next -H '{{param.header}}: always') == 10)) &&
    prints '^feed ' get /feed -H '{{param.header}}: always'
}
replaced() { routed && satisfies ingresses '.items == []' -n $ns; }
{{#hard}}
never() { routed && (($(count web -H '{{param.header}}: never') == 10)); }
rewrites_host() { prints ' feed\.internal$' get /feed && [[ $answers == *' listen.example.org' ]]; }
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
