bundle=$(kubectl -n checks get secret screen -o json | jq -r '.data."tls.crt"')
kubectl get validatingwebhookconfiguration screen -o yaml | sed "s|caBundle: .*|caBundle: $bundle|" | kubectl replace -f -
