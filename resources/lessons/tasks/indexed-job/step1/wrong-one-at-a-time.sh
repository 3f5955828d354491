echo '  completionMode: Indexed' >> convert.yaml
kubectl replace --force -f convert.yaml
