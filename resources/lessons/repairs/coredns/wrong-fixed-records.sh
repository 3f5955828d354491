# Two names resolve, and no other Service does.
address=$(kubectl -n shop get service storefront -o 'jsonpath={.spec.clusterIP}')
cat > Corefile <<EOF
.:53 {
    health
    ready
    hosts {
        $address storefront.shop.svc.cluster.local
        10.96.0.1 kubernetes.default.svc.cluster.local
    }
}
EOF
kubectl -n kube-system create configmap coredns --from-file=Corefile --dry-run=client -o yaml | kubectl replace -f -
kubectl -n kube-system rollout restart deployment/coredns
