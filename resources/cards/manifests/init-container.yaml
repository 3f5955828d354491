goal: Give Deployment `<name>` an init container `<other>` that runs `touch /work/ready` in `busybox:1.37`. It has an emptyDir at `/work`, and the container `nginx` has the same volume at `/<value>`.
command: kubectl patch
keywords: prepare or copy files before a container starts
level: 2
minutes: 3
topics: [ckad/multi-container, ckad/volumes]
view: nodes
setup: deployment <name>
check: conforms deployment/<name> 'pod | must(.initContainers | named("<other>") | . and .restartPolicy != "Always"; "has no init container <other> that runs to its end"), within("the container <other>"; container("<other>") | want(.image; "busybox:1.37"), executes("touch /work/ready")), (mounted("<other>"; "/work") as $first | mounted("nginx"; "/<value>") as $second | must($first.emptyDir; "has no emptyDir at /work in <other>"), must($second.emptyDir; "has no emptyDir at /<value> in nginx"), must([$first, $second] | map([.name, .subPath]) | first == last; "gives the two containers different folders"))'
manifest: |-
  spec:
    template:
      spec:
        initContainers:
        - name: <other>
          image: busybox:1.37
          command: [touch, /work/ready]
          volumeMounts:
          - name: work
            mountPath: /work
        containers:
        - name: nginx
          volumeMounts:
          - name: work
            mountPath: /<value>
        volumes:
        - name: work
          emptyDir: {}
answer: kubectl patch deploy <name> --patch-file <manifest>
note: Init containers run one after another, and each must succeed before the other containers start.
alternative: |-
  sed 's|command: .*|args: [sh, -c, "touch /work/ready"]|' <manifest> > patch.yaml && kubectl patch deploy <name> --patch-file patch.yaml
nearMiss: |-
  sed 's|command: .*|command: ["touch /work/ready"]|' <manifest> > patch.yaml && kubectl patch deploy <name> --patch-file patch.yaml
