kubectl create -f report.yaml
