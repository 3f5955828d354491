kubectl delete job pack
sed 's/10Mi/100M/' pack.yaml | kubectl apply -f -
