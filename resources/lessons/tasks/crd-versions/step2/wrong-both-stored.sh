entry=$(sed -n '/- name: v1alpha1/,$p' crd.yaml)
sed 's/v1alpha1/v1/' <<< "$entry" >> crd.yaml
kubectl apply -f crd.yaml || true
