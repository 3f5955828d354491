goal: Make the container `busybox` of Deployment `<name>` run as the user <port> and the group <otherPort>. Its volumes must belong to the group 2000.
command: kubectl patch
keywords: non-root, fsGroup, volume mount owner and file permissions
level: 2
minutes: 2
topics: [ckad/security]
view: runtime
setup: deployment <name> --image=busybox:1.37 -- sleep 86400
check: conforms deployment/<name> 'security | want(.runAsUser; <port>), want(.runAsGroup; <otherPort>), want(.fsGroup; 2000)'
manifest: |-
  spec:
    template:
      spec:
        securityContext:
          runAsUser: <port>
          runAsGroup: <otherPort>
          fsGroup: 2000
answer: kubectl patch deploy <name> --patch-file <manifest>
note: |-
  `fsGroup` exists only for the pod. A container's own `runAsUser` overrides the pod's `runAsUser`.
alternative: |-
  kubectl patch deploy <name> -p '{"spec": {"template": {"spec": {"securityContext": {"fsGroup": 2000}, "containers": [{"name": "busybox", "securityContext": {"runAsUser": <port>, "runAsGroup": <otherPort>}}]}}}}'
nearMiss: |-
  sed 's/fsGroup: 2000/supplementalGroups: [2000]/' <manifest> > patch.yaml && kubectl patch deploy <name> --patch-file patch.yaml
