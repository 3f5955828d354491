entry=$(sed -n '/- name: v1alpha1/,$p' crd.yaml)
sed 's/v1alpha1/v1/; s/storage: true/storage: false/' <<< "$entry" >> crd.yaml
kubectl apply -f crd.yaml
