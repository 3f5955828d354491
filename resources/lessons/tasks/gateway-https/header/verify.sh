. /opt/orrery/wiki.sh
has_header() {
  ! https -i | tr -d '\r' | grep -ixq 'strict-transport-security: max-age=3600' || return 0
  conforms httproute/wiki '(.spec.rules[] | must(.backendRefs; "has a rule without a backend. Remove the dash before filters")),
    ([.spec.rules[].filters[]?] | must(length > 0; "has no filters in its rule yet. Add them to route.yaml, and apply the file"),
      must(any(.responseHeaderModifier); "has a filter of the type \(.[0].type). A response needs ResponseHeaderModifier"),
      ([.[].responseHeaderModifier | .set[]?, .add[]?] | map("\(.name): \(.value)")
        | must(any(ascii_downcase == "strict-transport-security: max-age=3600"); "sets \(shown). It must set \"Strict-Transport-Security: max-age=3600\"")))' &&
    found 'The responses do not have the header Strict-Transport-Security yet'
}
check 'HTTPS responses have the header' has_header
guard 'HTTP redirects to HTTPS with 301' redirects
guard 'The wiki answers over HTTPS' serves_https
