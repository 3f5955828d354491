kubectl delete deployment web --cascade=orphan
