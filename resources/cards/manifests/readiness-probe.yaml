goal: A pod of Deployment `<name>` must get traffic only while an HTTP request for `/index.html` on port 80 succeeds. Test that every <count> seconds, in the container `nginx`.
command: kubectl patch
level: 2
minutes: 2
topics: [cka/self-healing, ckad/probes]
view: nodes
setup: deployment <name>
check: conforms deployment/<name> 'probe("readinessProbe") | must(.; "has no probe that decides about traffic"), within("its probe"; (.httpGet | must(.; "has a probe that makes no HTTP request"), want("the path"; "/" + (.path | ltrimstr("/")); "/index.html"), want(.port; 80), want(.scheme; "HTTP"), want(.host; null)), want(.periodSeconds; <count>))'
manifest: |-
  spec:
    template:
      spec:
        containers:
        - name: nginx
          readinessProbe:
            httpGet:
              path: /index.html
              port: 80
            periodSeconds: <count>
answer: kubectl patch deploy <name> --patch-file <manifest>
note: A failing readiness probe takes the pod out of its Services, and restarts nothing.
alternative: |-
  sed 's/port: 80/port: http/; $a\        ports: [{name: http, containerPort: 80}]' <manifest> > patch.yaml && kubectl patch deploy <name> --patch-file patch.yaml
nearMiss: sed 's/readiness/liveness/' <manifest> > patch.yaml && kubectl patch deploy <name> --patch-file patch.yaml
