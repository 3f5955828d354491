# Sends a host's HTTP requests to a Service.
# It needs a controller, such as the Ingress add-on.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: example-ingress
spec:
  ingressClassName: nginx # kubectl get ingressclasses lists the choices.
  rules:
  - host: example-ingress.test
    http:
      paths:
      - path: /
        pathType: Prefix
        backend:
          service:
            name: example-ingress
            port:
              number: 80
---
apiVersion: v1
kind: Service
metadata:
  name: example-ingress
spec:
  selector:
    app: example-ingress
  ports:
  - port: 80
---
apiVersion: v1
kind: Pod
metadata:
  name: example-ingress
  labels:
    app: example-ingress
spec:
  containers:
  - name: web
    image: nginx:1.27
