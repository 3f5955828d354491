. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
get() {
  curl -fsS -m 3 "localhost:5000/v2/stamp/$1" \
    -H 'Accept: application/vnd.oci.image.manifest.v1+json, application/vnd.docker.distribution.manifest.v2+json'
}
config_of() { get "manifests/$1" | jq -r .config.digest | grep sha256; }
# configured TAG FILTER
configured() {
  local digest config
  digest=$(config_of "$1") || found "The registry has no image stamp:$1" || return
  config=$(get "blobs/$digest") || return
  jq -e '.config | .Labels.channel == "{{param.channel.name}}" and '"$2" <<< "$config" || found "$(jq -r '.config |
    "It has the channel \(.Labels.channel), the entry point \(.Entrypoint) and the arguments \(.Cmd)"' <<< "$config")"
}
archived() {
  local manifest
  manifest=$(tar -xOf answers/stamp.tar manifest.json) && jq -e 'length == 1 and
    any(.[0].RepoTags[]; . == "localhost:5000/stamp:{{param.version}}")' <<< "$manifest" &&
    tar -xOf answers/stamp.tar "$(jq -r '.[0].Config' <<< "$manifest")" |
    jq -e '.config.Labels.channel == "{{param.channel.name}}"'
}
# ran POD OUTPUT FILTER
ran() {
  equals Succeeded "pod/$1" .status.phase $ns &&
    saying '\(.spec.containers[0] | "It has the image \(.image), the command \(.command // []) and the args \(.args // [])")' \
      satisfies "pod/$1" '.spec.containers[0] | .image == "localhost:5000/stamp:{{param.version}}" and '"$3" $ns || return
  local log
  log=$(kubectl logs "$1" $ns) && { [ "$log" = "$2" ] || found "Its log is \"$log\""; }
}
check 'The registry has the {{param.channel.name}} build as stamp:{{param.version}}' \
  configured {{param.version}} '.Cmd == ["--mode", "draft"]'
check 'The archive holds only that image, under its new name' archived
check 'The pod stamp passed its arguments to the entry point' \
  ran stamp 'stamp {{param.channel.build}}: --mode {{param.mode}}' '.command == null and (.args | length == 2)'
check 'The pod terms printed the file' ran terms 'Build {{param.channel.build}} is for internal use' true
{{#hard}}
check 'The second image has the same entry point and new default arguments' configured {{param.version}}-{{param.mode}} \
  '.Entrypoint == ["/usr/local/bin/stamp"] and .Cmd == ["--mode", "{{param.mode}}"]'
{{/hard}}
