kubectl exec client -- wget -qO- -T 2 10.96.0.80
ssh node02 ip route | tee routes.txt
