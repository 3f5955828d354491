. /opt/orrery/lesson.sh

crd() { conforms crd/caches.example.com "$1"; }

# accepts SPEC: prints the policy that would be stored.
accepts() {
  kubectl create --dry-run=server -o 'jsonpath={.spec.policy}' -f - <<EOF
{"apiVersion": "example.com/v1alpha1", "kind": "Cache", "metadata": {"generateName": "check-"}, "spec": $1}
EOF
}

# applied COMMAND...: like from_file, but also explains the API server's refusal of two storage versions, or of none.
applied() {
  local count
  from_file crd.yaml "$@" && return
  count=$(yq -o json . crd.yaml | jq '[.spec.versions[] | select(.storage)] | length')
  [ "${count:-1}" = 1 ] || found "\`crd.yaml\` has \`storage: true\` in $count versions. Exactly one version must have it"
  return 1
}

validates() {
  local spec
  for spec in '{"shards": 1}' '{"shards": 8}'; do
    accepts "$spec" || { field crd/caches.example.com .kind &&
      found "CRD \`caches.example.com\` refuses the spec \`$spec\`. Allow 1 to 8, and require only \`shards\`"; return; }
  done
  ! accepts '{"shards": 0}' || found 'CRD `caches.example.com` still accepts `shards: 0`. Give `shards` a `minimum` of 1' || return
  ! accepts '{"shards": 9}' || found 'CRD `caches.example.com` still accepts `shards: 9`. Give `shards` a `maximum` of 8' || return
  ! accepts '{}' || found 'CRD `caches.example.com` still accepts a spec without `shards`. Add `required` beside the `properties` of `spec`'
}

has_v1() {
  crd '.spec.versions |
    must(named("v1"); "has only \(map("`\(.name)`") | join(" and ")) in `versions`. Add an entry named `v1`"),
    must(named("v1").served; "has `served: false` in `v1`. Set it to `true`"),
    must(map(.schema) | unique | length == 1; "has different schemas in its versions. Copy the whole `schema` of `v1alpha1` to `v1`")'
}
stores_v1() {
  has_v1 && crd '.spec.versions | must(named("v1").storage;
    "has `storage: true` in `\(.[] | select(.storage).name)`. Set it to `false` there, and to `true` in `v1`")'
}
serves_old() {
  crd '.spec.versions | must(named("v1alpha1"); "has no version `v1alpha1`, which old clients need. Put its entry back"),
    must(named("v1alpha1").served; "has `served: false` in `v1alpha1`, so old clients fail. Set it to `true`")'
}
deprecates_old() {
  serves_old && crd '.spec.versions |
    must(named("v1").deprecated | not; "has `deprecated: true` in `v1`. Only `v1alpha1` should have that line"),
    must(named("v1alpha1").deprecated; "does not have `deprecated: true` in `v1alpha1` yet. Add that line")'
}

sessions_kept() {
  kubectl get caches.example.com/sessions ||
    found 'Cache `sessions` is gone. Deleting a CRD deletes all objects of its kind. Restart the lesson, and change the CRD with `kubectl apply`' || return
  equals 3 caches.example.com/sessions .spec.shards
}

shows_shards() {
  kubectl get caches.example.com sessions | xargs | grep -Eq 'SHARDS.* 3( |$)' && return
  crd '.spec.versions | named("v1").additionalPrinterColumns as $columns
    | must($columns or (named("v1alpha1").additionalPrinterColumns | not);
      "has `additionalPrinterColumns` only in `v1alpha1`, but kubectl asks for `v1`. Move them to `v1`"),
    must($columns; "has no `additionalPrinterColumns` in `v1` yet. Add them in `crd.yaml`"),
    (one($columns[] | select(.name | ascii_upcase == "SHARDS"))
      | must(.; "has a column named `\($columns[0].name)` in `v1`. Name it `Shards`"),
        must(.jsonPath == ".spec.shards"; "has the `jsonPath` `\(.jsonPath)` in its column. Change it to `.spec.shards`"),
        must(.type == "integer"; "has the `type` `\(.type)` in its column. Change it to `integer`"))' &&
    found '`kubectl get caches` does not show 3 under `SHARDS` for Cache `sessions`. A column with a `priority` shows only with `-o wide`'
}
