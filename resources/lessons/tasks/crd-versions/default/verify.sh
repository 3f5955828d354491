. /opt/orrery/crd-versions.sh
defaults() {
  local policy
  policy=$(accepts '{"shards": 2}') || { validates; return 1; }
  [ -n "$policy" ] || found 'CRD `caches.example.com` has no `default` for `policy` yet. Add it in `crd.yaml`' || return
  [ "$policy" = lru ] || found "CRD \`caches.example.com\` has the \`default\` \`$policy\` for \`policy\`. Change it to \`lru\`"
}
check 'policy defaults to lru' applied defaults
guard 'A spec needs 1 to 8 shards' validates
guard 'Cache sessions is kept' sessions_kept
