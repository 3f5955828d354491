sed -e 's/LISTEN_[A-Z_]*/127.0.0.1:{{param.port}}/' \
  -e 's/SERVICE_[A-Z_]*/{{param.upstream.name}}.partners.svc.cluster.local:8080/' ambassador.conf > default.conf
kubectl -n {{param.ns}} create configmap ambassador --from-file=default.conf
kubectl -n {{param.ns}} get deployment/quotes -o json | jq 'del(.metadata.resourceVersion)' |
  jq '.spec.template.spec |= (
    .volumes += [{name: "proxy", configMap: {name: "ambassador"}}, {name: "shared", emptyDir: {}}] |
    .initContainers = [{name: "ambassador", image: "nginx", restartPolicy: "Always", volumeMounts:
      (.containers[0].volumeMounts +
        [{name: "proxy", mountPath: "/etc/nginx/conf.d/default.conf", subPath: "default.conf"}])}] |
    .containers[0].volumeMounts = [{name: "shared", mountPath: "/stats"}] |
    .containers += [{name: "adapter", image: "busybox", command: ["sh", "-c", "$(SCRIPT)"],
      env: [{name: "SCRIPT", valueFrom: {configMapKeyRef: {name: "adapter", key: "adapter.sh"}}}],
      volumeMounts: [{name: "shared", mountPath: "/input", readOnly: true}]}])' |
  kubectl replace -f -
