# A template answers for every name in its zone.
kubectl -n kube-system get configmap coredns -o 'jsonpath={.data.Corefile}' > Corefile
cat >> Corefile <<'EOF'
ledger.corp.example:53 {
    template IN A {
        answer "{{ .Name }} 60 IN A 192.0.2.25"
    }
}
EOF
kubectl -n kube-system create configmap coredns --from-file=Corefile --dry-run=client -o yaml | kubectl replace -f -
kubectl -n kube-system rollout restart deployment/coredns
