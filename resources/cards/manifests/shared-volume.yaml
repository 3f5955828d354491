goal: Add a container `<other>` to Deployment `<name>` that runs `sleep 3600` in `busybox:1.37`. Share an emptyDir, at `/var/log/nginx` in the container `nginx` and at `/logs` in the new container.
command: kubectl patch
keywords: share storage or files between containers, sidecar
level: 2
minutes: 3
topics: [cka/logs, ckad/multi-container, ckad/volumes]
view: map
setup: deployment <name>
check: conforms deployment/<name> 'pod | must(any(.containers[], (.initContainers[]? | select(.restartPolicy == "Always")); .name == "<other>"); "has no container <other> that runs beside nginx"), within("the container <other>"; container("<other>") | want(.image; "busybox:1.37"), executes("sleep 3600")), (mounted("nginx"; "/var/log/nginx") as $first | mounted("<other>"; "/logs") as $second | must($first.emptyDir; "has no emptyDir at /var/log/nginx in nginx"), must($second.emptyDir; "has no emptyDir at /logs in <other>"), must([$first, $second] | map([.name, .subPath]) | first == last; "gives the two containers different folders"))'
manifest: |-
  spec:
    template:
      spec:
        containers:
        - name: nginx
          volumeMounts:
          - name: logs
            mountPath: /var/log/nginx
        - name: <other>
          image: busybox:1.37
          command: [sleep, "3600"]
          volumeMounts:
          - name: logs
            mountPath: /logs
        volumes:
        - name: logs
          emptyDir: {}
answer: kubectl patch deploy <name> --patch-file <manifest>
note: |-
  A sidecar can also be an init container with `restartPolicy: Always`, which starts first and stops last.
alternative: |-
  sed 's/^      - name: <other>/      initContainers:\n&\n        restartPolicy: Always/' <manifest> > patch.yaml && kubectl patch deploy <name> --patch-file patch.yaml
nearMiss: |-
  sed 's/^      - name: <other>/      initContainers:\n&/' <manifest> > patch.yaml && kubectl patch deploy <name> --patch-file patch.yaml
