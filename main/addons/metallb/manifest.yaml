# MetalLB's controller and one address pool. The CRD has only the fields that the controller implements.
# There is no speaker: nodes and pods reach the addresses through kube-proxy.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: ipaddresspools.metallb.io }
spec:
  group: metallb.io
  scope: Namespaced
  names: { kind: IPAddressPool, plural: ipaddresspools }
  versions:
    - name: v1beta1
      served: true
      storage: true
      additionalPrinterColumns:
        - { name: Auto Assign, type: boolean, jsonPath: .spec.autoAssign }
        - { name: Addresses, type: string, jsonPath: .spec.addresses }
      schema:
        openAPIV3Schema:
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              required: [addresses]
              properties:
                addresses: { type: array, items: { type: string } }
                autoAssign: { type: boolean, default: true }
                avoidBuggyIPs: { type: boolean, default: false }
---
apiVersion: v1
kind: Namespace
metadata: { name: metallb-system }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: controller, namespace: metallb-system }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: "metallb-system:controller" }
rules:
  - { apiGroups: [""], resources: [services, namespaces], verbs: [list, watch] }
  - { apiGroups: [""], resources: [services/status], verbs: [update] }
  - { apiGroups: [""], resources: [events], verbs: [create, patch] }
  - { apiGroups: [metallb.io], resources: [ipaddresspools], verbs: [list, watch] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: "metallb-system:controller" }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "metallb-system:controller" }
subjects:
  - { kind: ServiceAccount, name: controller, namespace: metallb-system }
---
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: { name: lab, namespace: metallb-system }
spec:
  addresses: [172.30.255.1-172.30.255.254]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: controller, namespace: metallb-system }
spec:
  selector:
    matchLabels: { app: metallb, component: controller }
  template:
    metadata:
      labels: { app: metallb, component: controller }
    spec:
      serviceAccountName: controller
      containers:
        - name: controller
          image: quay.io/metallb/controller:v0.16.1
          args: [--webhook-mode=disabled]
