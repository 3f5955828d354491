sed 's/1.27/1.26/' web.yaml | kubectl apply --server-side -f -
