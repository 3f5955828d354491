goal: The container `nginx` of Deployment `<name>` must be restarted when the command `cat /etc/nginx/nginx.conf` fails <times> times in a row. The first test comes after <count> seconds.
command: kubectl patch
level: 2
minutes: 2
topics: [cka/self-healing, ckad/probes]
view: nodes
values:
  times: ['2', '6']
setup: deployment <name>
check: conforms deployment/<name> 'probe("livenessProbe") | must(.; "has no probe that restarts the container"), within("its probe"; (.exec | executes("cat /etc/nginx/nginx.conf")), want(.failureThreshold; <times>), want(.initialDelaySeconds; <count>))'
manifest: |-
  spec:
    template:
      spec:
        containers:
        - name: nginx
          livenessProbe:
            exec:
              command: [cat, /etc/nginx/nginx.conf]
            initialDelaySeconds: <count>
            failureThreshold: <times>
answer: kubectl patch deploy <name> --patch-file <manifest>
note: No shell runs the command, so each word is an item of the list.
alternative: |-
  sed 's|command: .*|command: [/bin/sh, -c, "cat /etc/nginx/nginx.conf"]|' <manifest> > patch.yaml && kubectl patch deploy <name> --patch-file patch.yaml
nearMiss: sed 's|cat, |cat |' <manifest> > patch.yaml && kubectl patch deploy <name> --patch-file patch.yaml
