sed -i 's/- name: v1alpha1/&\n    deprecated: true/' crd.yaml
kubectl apply -f crd.yaml
