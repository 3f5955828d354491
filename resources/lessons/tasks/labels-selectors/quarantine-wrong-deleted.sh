kubectl delete pods -l state=suspect
