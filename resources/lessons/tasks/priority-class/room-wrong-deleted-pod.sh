kubectl delete pods -l app=checkout
