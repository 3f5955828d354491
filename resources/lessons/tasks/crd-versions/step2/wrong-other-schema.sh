entry=$(sed -n '/- name: v1alpha1/,$p' crd.yaml)
sed 's/v1alpha1/v1/; s/storage: true/storage: false/; /required/d' <<< "$entry" >> crd.yaml
kubectl apply -f crd.yaml
