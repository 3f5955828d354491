# The objects exist, and the file still cannot be applied.
k='kubectl -n {{param.ns}}'
$k create deployment news --image=nginx --replicas=2
$k set resources deployment/news --requests=cpu=100m,memory=128Mi
$k create ingress news --class=public --rule='news.example/today=news:http'
$k create poddisruptionbudget news --selector=app=news --max-unavailable=1
echo {{param.lookup.answer}} > answers/version.txt
