# sed makes the same edit that you would make in the Editor.
sed -i s/100$/100m/ report.yaml
kubectl delete pod report
kubectl apply -f report.yaml
