kubectl get cronjob report -o json |
  jq '{apiVersion, kind: "Job", metadata: {name: "trial"}, spec: .spec.jobTemplate.spec}' | kubectl create -f -
