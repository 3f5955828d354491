kubectl -n sandbox set resources deployment web --requests=memory=64Mi --limits=memory=128Mi
