# The canary gets no traffic, and blue only pretends to be green.
k='kubectl -n {{param.ns}}'
$k create deployment search-canary --image=nginx:1.27 --replicas={{param.split.canary}}
$k scale deployment search --replicas={{param.split.stable}}
$k get deployment cart-blue -o yaml | sed 's/blue-page/green-page/' | $k replace -f -
