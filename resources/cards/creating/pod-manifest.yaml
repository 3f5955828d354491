goal: Write the manifest of a pod `<name>` with the image `<image>` to `pod.yaml`, without creating the pod.
command: kubectl run
keywords: generate YAML, dry run
level: 1
topics: [ckad/workloads]
view: api-server
check: |
  file_conforms pod.yaml 'want(.apiVersion; "v1"), want(.kind; "Pod"), want(.metadata.name; "<name>"), want(.spec.containers[0].image; "<image>")'
  gone pod/<name>
answer: kubectl run <name> --image=<image> --dry-run=client -o yaml > pod.yaml
note: Start this way when you need a field that has no flag. Then add the field to the file.
alternative: kubectl run <name> --image=<image> --dry-run=server -o yaml | tee pod.yaml
nearMiss: kubectl run <name> --image=<image> -o yaml > pod.yaml
