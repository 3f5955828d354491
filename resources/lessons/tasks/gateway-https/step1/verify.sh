. /opt/orrery/wiki.sh
has_listener() {
  conforms gateway/edge '(.spec.listeners | must(named("wiki"); "has no listener wiki yet, only \(map(.name) | join(", ")). Add it to gateway.yaml, and apply the file")),
    (.spec.listeners | named("wiki")
      | must(.hostname == "wiki.example"; "has hostname \(.hostname | shown) in the listener wiki. Set it to wiki.example"),
        must(.protocol == "HTTPS"; "has protocol \(.protocol) in the listener wiki. Set it to HTTPS"),
        must(.port == 443; "has port \(.port) in the listener wiki. HTTPS uses 443"))'
}
presents_certificate() {
  local secret
  [ "$(curl -s -m 1 --cacert /opt/orrery/wiki.crt --resolve "wiki.example:443:$address" https://wiki.example)" != wiki-page ] || return 0
  secret=$(certificates | sed -n 's|^default/||p' | head -1)
  conforms gateway/edge '.spec.listeners | named("wiki") | must(.; "has no listener wiki yet"),
    (.tls.certificateRefs[0].name | must(. == "'"$secret"'"; "names the Secret \(shown) in certificateRefs. The certificate is in '"${secret:-no Secret of default}"'"))' &&
    found 'The Gateway does not serve the wiki on port 443 yet. kubectl describe gateway edge shows the state of each listener'
}
check 'The listener wiki is for wiki.example' has_listener
check 'The wiki answers over HTTPS, with its certificate' presents_certificate
guard 'The listener http is kept' conforms gateway/edge \
  'must(any(.spec.listeners[]; .name == "http"); "has lost its listener http. Put it back, with protocol HTTP and port 80")'
