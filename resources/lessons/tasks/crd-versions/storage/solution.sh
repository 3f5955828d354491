sed -i '/name: v1alpha1/,/storage:/s/storage: true/storage: false/; /name: v1$/,/storage:/s/storage: false/storage: true/' crd.yaml
kubectl apply -f crd.yaml
