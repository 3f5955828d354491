goal: Create a TLS Secret `<name>` from the files `site.crt` and `site.key`.
command: kubectl create secret
level: 2
topics: [ckad/secrets, ckad/ingress, cka/ingress]
view: etcd
setup: |
  cp /etc/kubernetes/pki/apiserver.crt site.crt
  cp /etc/kubernetes/pki/apiserver.key site.key
check: |-
  conforms secret/<name> 'want(.type; "kubernetes.io/tls")'
  [ "$(value secret/<name> '.data.tls\.crt' | base64 -d)" = "$(< site.crt)" ] || found 'Secret <name> does not have the certificate of site.crt'
  [ "$(value secret/<name> '.data.tls\.key' | base64 -d)" = "$(< site.key)" ] || found 'Secret <name> does not have the key of site.key'
answer: kubectl create secret tls <name> --cert=site.crt --key=site.key
note: The keys are always named `tls.crt` and `tls.key`, and an Ingress expects these names.
alternative: kubectl create secret generic <name> --type kubernetes.io/tls --from-file tls.crt=site.crt --from-file tls.key=site.key
nearMiss: kubectl create secret generic <name> --from-file=site.crt --from-file=site.key
