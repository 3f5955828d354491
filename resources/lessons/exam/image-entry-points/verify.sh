. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
get() {
  curl -fsS -m 3 "localhost:5000/v2/stamp/$1" \
    -H 'Accept: application/vnd.oci.image.manifest.v1+json, application/vnd.docker.distribution.manifest.v2+json'
}
config_of() { get "manifests/$1" | jq -r .config.digest | grep sha256; }
# configured TAG FILTER
configured() {
  local digest
  digest=$(config_of "$1") &&
    get "blobs/$digest" | jq -e '.config | .Labels.channel == "{{param.channel.name}}" and '"$2"
}
archived() {
  local manifest
  manifest=$(tar -xOf answers/stamp.tar manifest.json) && jq -e 'length == 1 and
    any(.[0].RepoTags[]; . == "localhost:5000/stamp:{{param.version}}")' <<< "$manifest" &&
    tar -xOf answers/stamp.tar "$(jq -r '.[0].Config' <<< "$manifest")" |
    jq -e '.config.Labels.channel == "{{param.channel.name}}"'
}
# ran .spec.template.spec OUTPUT FILTER
ran() {
  satisfies "pod/$1" '.status.phase == "Succeeded" and
    (.spec.containers[0] | .image == "localhost:5000/stamp:{{param.version}}" and '"$3)" $ns &&
    [ "$(kubectl logs "$1" $ns)" = "$2" ]
}
check 'The registry has the {{param.channel.name}} build as stamp:{{param.version}}' \
  configured {{param.version}} '.Cmd == ["--mode", "draft"]'
check 'The archive holds only that image, under its new name' archived
check 'The pod stamp passed its arguments to the entry point' \
  ran stamp 'stamp {{param.channel.build}}: --mode {{param.mode}}' '.command == null'
check 'The pod terms printed the file' ran terms 'Build {{param.channel.build}} is for internal use' true
{{#hard}}
check 'The second image has the same entry point and new default arguments' configured {{param.version}}-{{param.mode}} \
  '.Entrypoint == ["/usr/local/bin/stamp"] and .Cmd == ["--mode", "{{param.mode}}"]'
{{/hard}}
