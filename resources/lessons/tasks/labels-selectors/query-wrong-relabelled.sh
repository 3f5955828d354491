kubectl label pods shop-dev shop-staging shop-trial pick=me
echo pick=me > /root/selector.txt
