sed 's/64Mi/128Mi/' heap.yaml | kubectl replace --force -f -
