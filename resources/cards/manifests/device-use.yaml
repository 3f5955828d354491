goal: |-
  Let the container `nginx` of Deployment `<name>` use a GPU from the ResourceClaimTemplate `<other>`. This cluster has no GPU, so the new pod will wait.
command: kubectl patch
keywords: GPU, DRA, dynamic resource allocation
level: 3
minutes: 2
topics: []
view: objects
setup: |-
  gpu_template <other>
  deployment <name>
check: conforms deployment/<name> '[pod.resourceClaims[]? | select(.resourceClaimTemplateName == "<other>").name] as $names | must($names != []; "has no claim from that template"), must(any(pod | container("nginx").resources.claims[]?; .name | IN($names[])); "does not give the claim to its container")'
manifest: |-
  spec:
    template:
      spec:
        resourceClaims:
        - name: gpu
          resourceClaimTemplateName: <other>
        containers:
        - name: nginx
          resources:
            claims:
            - name: gpu
answer: kubectl patch deploy <name> --patch-file <manifest>
note: The pod holds the device, and only the containers that name its claim can use it.
alternative: sed 's/ gpu$/ card/' <manifest> > patch.yaml && kubectl patch deploy <name> --patch-file patch.yaml
nearMiss: head -6 <manifest> > patch.yaml && kubectl patch deploy <name> --patch-file patch.yaml
