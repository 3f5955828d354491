set -e
. /opt/orrery/lesson.sh
remember deployment/web .spec.template
remember deployment/web .metadata.uid
kubectl patch deployment web -p '
spec:
  template:
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - {name: nginx, image: "ngnix:1.28", env: [{name: NEW_CHECKOUT, value: "true"}]}'
