kubectl create deployment web --image=nginx --replicas=2
sleep 20
ssh controlplane-3 poweroff
sleep 15
