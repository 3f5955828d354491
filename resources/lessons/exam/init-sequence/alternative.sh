cat >> catalog.yaml <<'EOF'
        volumeMounts: [{name: files, mountPath: /www, readOnly: true}]
      volumes: [{name: files, emptyDir: {medium: Memory, sizeLimit: 4Mi}}]
      initContainers:
      - name: wait
        image: busybox
        command: [sh, -c]
        args: ['while ! wget -q -T 3 --spider stock/{{param.file}}; do echo waiting; sleep 10; done']
      - name: fetch
        image: busybox
        workingDir: /download
        command: [sh, -c, 'wget stock/{{param.file}}']
        volumeMounts: [{name: files, mountPath: /download}]
EOF
for namespace in {{param.ns}} {{param.ns}}-test; do kubectl -n $namespace apply -f catalog.yaml; done
kubectl -n {{param.ns}} get deployment/labels -o json | jq 'del(.metadata.resourceVersion)' |
  jq '.spec.template.spec |= (.initContainers[0].volumeMounts = .containers[0].volumeMounts)' |
  kubectl replace -f -
