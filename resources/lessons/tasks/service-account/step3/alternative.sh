kubectl create rolebinding reads-services --clusterrole=service-reader --user=system:serviceaccount:default:inventory
