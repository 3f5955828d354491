goal: The container `busybox` of Deployment `<name>` must keep only the capability `<capability>`. Also forbid privilege escalation.
command: kubectl patch
level: 2
minutes: 2
topics: [ckad/security]
view: runtime
values:
  capability: [NET_BIND_SERVICE, NET_ADMIN, CHOWN, SYS_TIME]
setup: deployment <name> --image=busybox:1.37 -- sleep 86400
check: conforms deployment/<name> 'main.securityContext | accept("the dropped capabilities"; .capabilities.drop; any(ascii_upcase == "ALL"); "ALL"), want("the added capabilities"; .capabilities.add; ["<capability>"]), want(.allowPrivilegeEscalation; false)'
manifest: |-
  spec:
    template:
      spec:
        containers:
        - name: busybox
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
              add: [<capability>]
answer: kubectl patch deploy <name> --patch-file <manifest>
note: These fields exist only for a container. Without `drop`, it keeps the runtime's default capabilities.
alternative: sed 's/ALL/NET_RAW, ALL/' <manifest> > patch.yaml && kubectl patch deploy <name> --patch-file patch.yaml
nearMiss: sed '/drop/d' <manifest> > patch.yaml && kubectl patch deploy <name> --patch-file patch.yaml
