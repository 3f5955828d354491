echo '    terminationMessagePath: /tmp/reason' >> export.yaml
kubectl apply -f export.yaml
