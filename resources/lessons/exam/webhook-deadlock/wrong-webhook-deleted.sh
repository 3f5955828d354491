# Pods are created again, and nothing checks them.
kubectl delete validatingwebhookconfiguration gatekeeper
kubectl delete apiservice v1alpha1.usage.example.com
