goal: Make StorageClass `<value>` a default class.
command: kubectl annotate
level: 3
topics: [cka/storage-classes]
view: storage
setup: |-
  echo '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: <value>}, provisioner: kubernetes.io/no-provisioner}' | create
check: conforms storageclass/<value> 'must(.metadata.annotations | any(.["storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class"]; . == "true"); "is not marked as a default class")'
answer: kubectl annotate sc <value> storageclass.kubernetes.io/is-default-class=true
note: A claim without `storageClassName` gets the default class. If there are several defaults, it gets the newest class.
alternative: |-
  kubectl patch storageclass <value> -p '{"metadata": {"annotations": {"storageclass.kubernetes.io/is-default-class": "true"}}}'
nearMiss: kubectl label sc <value> storageclass.kubernetes.io/is-default-class=true
