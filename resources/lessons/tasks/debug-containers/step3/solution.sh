echo '    terminationMessagePolicy: FallbackToLogsOnError' >> export.yaml
kubectl apply -f export.yaml
