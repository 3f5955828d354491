kubectl -n shop patch serviceaccount default -p 'automountServiceAccountToken: false'
