# Names a controller, which an Ingress chooses with ingressClassName.
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: example-ingressclass
spec:
  controller: k8s.io/ingress-nginx # The Ingress add-on runs this controller.
