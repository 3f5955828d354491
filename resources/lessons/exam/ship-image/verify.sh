. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
get() {
  curl -fsS -m 3 "localhost:5000/v2/kiosk/$1" \
    -H 'Accept: application/vnd.oci.image.manifest.v1+json, application/vnd.docker.distribution.manifest.v2+json'
}
digests=$(get manifests/{{param.version}} 2>/dev/null | jq -r '.config.digest, .layers[].digest')
config=$(head -1 <<< "$digests")
layers=$(tail -n +2 <<< "$digests")
# The same option reads compressed and plain layers.
unpack() { get "blobs/$1" | gzip -dcf | tar "${@:2}"; }
configured() { [ -n "$config" ] && get "blobs/$config" | jq -e ".config | $1"; }
released() {
  for layer in $layers; do unpack $layer -xOf - app/site/version.txt; done | tail -1 |
    grep -Fx 'kiosk {{param.version}}'
}
keyless() {
  [ -n "$layers" ] && not prints 'deploy\.key' eval 'for layer in $layers; do unpack $layer -tf -; done'
}
archived() { [ -n "$config" ] && prints "${config#sha256:}" tar -xOf answers/kiosk.tar manifest.json; }
deployed() {
  equals localhost:5000/kiosk:{{param.version}} deployment/kiosk '.spec.template.spec.containers[0].image' $ns &&
    rolled_out deployment/kiosk 2 $ns && serves Kiosk kiosk 80 kiosk $ns
}
check 'The registry has the image, built for release {{param.version}}' released
check 'It runs as user {{param.uid}}' configured '.User | test("^{{param.uid}}(:|$)")'
check 'It has {{param.mark.plain}}' configured '{{param.mark.test}}'
{{#hard}}
check 'No layer contains deploy.key' keyless
check 'The archive holds the same image' archived
{{/hard}}
check 'Both replicas run it and respond' deployed
{{#hard}}
guard 'deploy.key is still in the source directory' grep -x example-only kiosk/deploy.key
{{/hard}}
