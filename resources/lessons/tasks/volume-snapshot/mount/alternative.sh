sed 's/claimName: notes/claimName: restored/' notes.yaml | kubectl apply -f -
