. /opt/orrery/lesson.sh
crd() { conforms crd/caches.example.com "$1"; }
check 'v1 is served and stored, with the same schema' crd '.spec.versions |
  must(any(.[]; .name == "v1" and .served and .storage); "does not serve and store v1"),
  must(map(.schema) | unique | length == 1; "has different schemas in its versions")'
check 'v1alpha1 is served as deprecated' crd \
  '.spec.versions | within("v1alpha1"; named("v1alpha1") | want(.served; true), want(.deprecated; true))'
table() { kubectl get ch sessions | xargs; }
check 'kubectl get ch shows the shards' yields_match 'kubectl get ch' 'SHARDS.* 3( |$)' 'a column SHARDS with 3' table
guard 'The Cache sessions is kept' equals 3 cache/sessions .spec.shards
