# A second port listens on every address.
set -e
k='kubectl -n {{param.ns}}'
conf() { sed -i "s|LISTEN_ADDRESS_AND_PORT|$1|; s|SERVICE_HOST_AND_PORT|$2|" ambassador.conf; $k create configmap ambassador --from-file=default.conf=ambassador.conf; }
edit() { $k get deploy quotes -o json | jq '.spec.template.spec |= (.volumes += [{name:"conf",configMap:{name:"ambassador"}},{name:"stats",emptyDir:{}},{name:"script",configMap:{name:"adapter"}}] | .containers[0].volumeMounts=[{name:"stats",mountPath:"/stats"}] | .containers += [{name:"ambassador",image:"nginx",volumeMounts:[{name:"conf",mountPath:"/etc/nginx/conf.d"},{name:"key",mountPath:"/etc/partner"}]},{name:"adapter",image:"busybox",command:["sh","/script/adapter.sh"],volumeMounts:[{name:"stats",mountPath:"/input"},{name:"script",mountPath:"/script"}]}] | '"$1"')' | $k replace -f -; $k rollout status deploy/quotes --timeout=120s; }
conf '127.0.0.1:{{param.port}}; listen 8080' {{param.upstream.name}}.partners:8080
edit .
