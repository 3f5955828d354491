kubectl -n shop create role debugger --verb=get,list --resource=pods,pods/exec
kubectl -n shop create rolebinding debugger --role=debugger --serviceaccount=shop:storefront
