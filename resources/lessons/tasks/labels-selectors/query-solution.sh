# Both conditions must hold. != also matches a pod that has no env label.
echo 'app=shop,env!=prod' > /root/selector.txt
kubectl get pods -l "$(cat /root/selector.txt)"
