# Names a runtime handler, which a pod chooses with runtimeClassName.
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata:
  name: example-runtime
handler: runc # The container runtime of the pod's node must have this handler.
