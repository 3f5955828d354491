# Both conditions must hold. != also matches a pod that has no env label.
kubectl get pods -l 'app=shop,env!=prod'
echo 'app=shop,env!=prod' > selector.txt
