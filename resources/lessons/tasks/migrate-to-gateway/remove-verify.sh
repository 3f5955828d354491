. /opt/orrery/migration.sh
# additions: no restart, because the Gateway has one proxy, and no request may be lost.
check 'No Ingress is left' conforms ingresses 'must(.items == []; "still has the Ingress \([.items[].metadata.name] | join(" and the Ingress "))")'
guard 'All three customers use the Gateway' moved
guard 'No customer has lost a request' nothing_lost
guard 'The pod customers has not been replaced' unchanged pod/customers .metadata.uid
