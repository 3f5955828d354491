kubectl -n kube-system get configmap coredns -o 'jsonpath={.data.Corefile}' > Corefile
# A server block of its own gets only the queries for corp.example, so Service names are not affected.
cat >> Corefile <<EOF

corp.example:53 {
    hosts {
        192.0.2.25 ledger.corp.example
    }
}
EOF
kubectl -n kube-system create configmap coredns --from-file=Corefile --dry-run=client -o yaml | kubectl replace -f -
# The reload plugin would notice within two minutes. A restart is quicker.
kubectl -n kube-system rollout restart deployment/coredns
