apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: { name: orrery }
spec: { controllerName: orrery.example/gateway-controller }
