# Suspends everything, and grants the rights in every namespace.
k='kubectl -n {{param.ns}}'
kubectl get rpt -A -o yaml | sed 's/suspended: false/suspended: true/' | kubectl replace -f -
$k create serviceaccount report-runner
kubectl create clusterrole reports --verb=get,list,{{param.verb}} --resource={{param.api.plural}}.{{param.api.group}}
kubectl create clusterrolebinding reports --clusterrole=reports --serviceaccount={{param.ns}}:report-runner
$k set serviceaccount deployment/runner report-runner
