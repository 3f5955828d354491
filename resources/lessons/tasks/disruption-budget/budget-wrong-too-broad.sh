kubectl create poddisruptionbudget web --selector=app=shop --max-unavailable=1
