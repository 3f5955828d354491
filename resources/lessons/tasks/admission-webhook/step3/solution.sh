bundle=$(kubectl -n checks get secret screen -o jsonpath='{.data.tls\.crt}')
kubectl patch validatingwebhookconfiguration screen -p "webhooks: [{name: screen.example.com, clientConfig: {caBundle: $bundle}}]"
