sed 's/claimName: notes/claimName: before/' notes.yaml | kubectl apply -f -
